"use client";

import { useSyncExternalStore } from "react";
import { trackKey } from "./reader";

/** The id of the track that this browser follows, or "" for the whole course. */
export function useChosenTrack(): string {
  return useSyncExternalStore(watch, read, () => "");
}

export function chooseTrack(id: string): void {
  try {
    localStorage.setItem(trackKey, id);
  } catch {
    // Without storage, the track's own page still lists its steps.
  }
  // The browser sends this event only to other tabs.
  window.dispatchEvent(new StorageEvent("storage", { key: trackKey }));
}

function read(): string {
  try {
    return localStorage.getItem(trackKey) ?? "";
  } catch {
    return "";
  }
}

function watch(listener: () => void): () => void {
  window.addEventListener("storage", listener);
  return () => window.removeEventListener("storage", listener);
}
