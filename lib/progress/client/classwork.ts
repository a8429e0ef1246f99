/** Loads the reader's classwork once for each page, however many of its parts show it. */
import { keepAsking } from "@/lib/browser/keep-asking";
import { onPageRestored } from "@/lib/browser/page-restored";
import { Listeners } from "@/lib/browser/store";
import type { Classwork } from "@/lib/contract/classwork";
import { currentReader, noteReader, readerProgress } from "./reader";

/** It is undefined for a reader without a class, and `pending` until the server has responded. */
export type KnownClasswork = Classwork | "pending" | undefined;

interface ClassworkResponse {
  readonly classwork: Classwork | null;
}

const listeners = new Listeners();
let response: ClassworkResponse | undefined;
let stopAsking: (() => void) | undefined;
let stopWatchingPage: (() => void) | undefined;

export function currentClasswork(): KnownClasswork {
  if (response) return response.classwork ?? undefined;
  return currentReader().hasNoClass ? undefined : "pending";
}

async function fetchClasswork(): Promise<ClassworkResponse | undefined> {
  const { getJson } = await import("./http");
  // The next step also depends on the lessons and stages that were finished on other devices.
  const [fetched, progress] = await Promise.all([
    getJson<ClassworkResponse>("/api/classes/next"),
    readerProgress(),
  ]);
  if (!fetched?.classwork) return fetched;

  const { withLastRuns } = await import("./last-runs");
  return { classwork: await withLastRuns(fetched.classwork, progress) };
}

/** Drops the classwork, and loads it again if the page shows it. A grade makes that necessary. */
export function refreshClasswork(): void {
  stopAsking?.();
  response = undefined;
  if (listeners.size === 0) return;

  stopAsking = keepAsking(fetchClasswork, (fetched) => {
    response = fetched;
    noteReader({ hasNoClass: fetched.classwork === null });
    listeners.notify();
  });
  listeners.notify();
}

/** Call this only for a reader who is signed in. Returns the function that unsubscribes. */
export function watchClasswork(listener: () => void): () => void {
  const unsubscribe = listeners.subscribe(listener);
  if (listeners.size === 1) {
    stopWatchingPage = onPageRestored(refreshClasswork);
    refreshClasswork();
  }

  return () => {
    unsubscribe();
    if (listeners.size > 0) return;
    stopWatchingPage?.();
    refreshClasswork();
  };
}
