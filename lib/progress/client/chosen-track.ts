"use client";

import { useSyncExternalStore } from "react";
import { currentReader, trackKey, watchReader } from "./reader";

/** The id of the track that the reader follows, or "" for the whole course. */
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
  // After a failure, the choice waits in localStorage for the next page.
  import("./reader-records").then((records) => records.storeTrack()).catch(() => undefined);
}

function read(): string {
  try {
    return localStorage.getItem(trackKey) ?? currentReader().chosenTrack?.id ?? "";
  } catch {
    return "";
  }
}

function watch(listener: () => void): () => void {
  window.addEventListener("storage", listener);
  const stop = watchReader(listener);
  return () => {
    window.removeEventListener("storage", listener);
    stop();
  };
}
