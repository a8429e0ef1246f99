"use client";
import { useSyncExternalStore } from "react";
import { storageName } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";

/** A small preference kept in this browser's localStorage. Where storage is refused it lives as long as the page. */
export interface Stored<T> {
  get(): T;
  set(value: T): void;
  subscribe(listener: () => void): () => void;
  readonly fallback: T;
}

/**
 * @param key without one, the value lasts only as long as the page
 * @param read turns what is stored into a value, and must accept anything
 * @param getDefault gives the value while nothing is stored, if that depends on the browser
 */
export function createStored<T>(
  key: string | undefined,
  fallback: T,
  read: (stored: unknown) => T,
  getDefault: () => T = () => fallback,
): Stored<T> {
  const listeners = new Listeners();
  let value: T | undefined;

  function load(): T {
    try {
      const text = key ? localStorage.getItem(storageName(key)) : null;
      return text === null ? getDefault() : read(JSON.parse(text));
    } catch {
      return getDefault();
    }
  }
  return {
    fallback,
    get: () => (value ??= load()),
    set(next) {
      value = next;
      try {
        if (key) localStorage.setItem(storageName(key), JSON.stringify(next));
      } catch {
        // Refused or full: the preference holds for this page, which is all it can do.
      }
      listeners.notify();
    },
    subscribe: listeners.subscribe,
  };
}

/** The value, and a way to set it. On the server, and until hydration is over, it is the fallback. */
export function useStored<T>(stored: Stored<T>): readonly [T, (value: T) => void] {
  const value = useSyncExternalStore(stored.subscribe, stored.get, () => stored.fallback);
  return [value, stored.set];
}
