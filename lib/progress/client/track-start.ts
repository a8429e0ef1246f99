/** Work from before the reader started their track doesn't say where they are on it. */
import { storageName } from "@/lib/browser/site-url";
import { currentReader, noteReader } from "./reader";

/** In localStorage, beside `trackKey`: when that track was started, in ms since the epoch. */
export const trackStartKey = storageName("reconcile-track-start");

export function noteTrackStart(): void {
  // The later start wins, and another device's clock may be ahead.
  const startedAt = Math.max(Date.now(), (currentReader().chosenTrack?.startedAt ?? 0) + 1);
  try {
    localStorage.setItem(trackStartKey, String(startedAt));
  } catch {
    // Without storage, the browser has no chosen track either.
  }
  noteReader({ recent: [], editedAt: 0 });
}
