"use client";

import { useSyncExternalStore } from "react";
import { storageName } from "@/lib/browser/site-url";

const key = () => storageName("reconcile-track");

/** The id of the track that this browser follows, or "" for the whole course. */
export function useChosenTrack(): string {
  return useSyncExternalStore(watch, read, () => "");
}

export function chooseTrack(id: string): void {
  try {
    localStorage.setItem(key(), id);
  } catch {
    // Without storage, the track's own page still lists its steps.
  }
  // The browser sends this event only to other tabs.
  window.dispatchEvent(new StorageEvent("storage", { key: key() }));
}

function read(): string {
  try {
    return localStorage.getItem(key()) ?? "";
  } catch {
    return "";
  }
}

function watch(listener: () => void): () => void {
  window.addEventListener("storage", listener);
  return () => window.removeEventListener("storage", listener);
}
