"use client";

import { useEffect, useSyncExternalStore } from "react";
import { anybody, currentReader, knownProgress, type Reader, watchReader } from "./reader";

/** The visitor and their progress. Until the page is hydrated, this is `anybody`. */
export function useReader(): Reader {
  const reader = useSyncExternalStore<Reader>(watchReader, currentReader, () => anybody);
  useEffect(() => void knownProgress().catch(() => undefined), []);
  return reader;
}

/** The signed-in user, or null for a guest. It makes a request only if that is not known yet. */
export function useViewer(): Reader["viewer"] {
  const { viewer } = useSyncExternalStore<Reader>(watchReader, currentReader, () => anybody);
  useEffect(() => {
    if (currentReader().viewer === undefined) void knownProgress().catch(() => undefined);
  }, []);
  return viewer;
}
