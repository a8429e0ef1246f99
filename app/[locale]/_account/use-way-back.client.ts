"use client";

import { useEffect } from "react";
import { holdRunFor } from "@/lib/ui/shell/held-run";
import { runFragment } from "@/lib/ui/shell/run-fragment";

/**
 * Keeps the shared run with which a visitor has come to sign in or up.
 * @returns a function that loads `next` as a new document, so that all of it learns who is asking
 */
export function useWayBack(next: string): () => void {
  useEffect(() => holdRunFor(next), [next]);
  return () => location.assign(next + runFragment());
}
