/** Work from before the reader started their track doesn't say where they are on it. */
import { storageName } from "@/lib/browser/site-url";
import { noteReader } from "./reader";

/** In localStorage: when the reader last started a track, in ms since the epoch. */
const startKey = storageName("reconcile-track-start");

export function noteTrackStart(): void {
  try {
    localStorage.setItem(startKey, String(Date.now()));
  } catch {
    // Without storage, the browser has no chosen track either.
  }
  noteReader({ recent: [], editedAt: 0 });
}

/** Returns 0 if the reader has never started a track in this browser. */
export function readTrackStart(): number {
  try {
    return Number(localStorage.getItem(startKey)) || 0;
  } catch {
    return 0;
  }
}
