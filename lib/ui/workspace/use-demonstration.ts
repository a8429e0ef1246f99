"use client";
import { useCallback, useState } from "react";
import type { DemonstrationOffer } from "@/lib/contract/partial-solution";
import type { SourceFiles } from "@/lib/contract/report";
import { type Loaded, useLoaded } from "@/lib/ui/loading/use-loaded";
import type { ReportView } from "./results/view";
import type { WorkspaceServices } from "./types";

/** The result of checking the latest run's finished files for the cluster. */
export interface Demonstration extends Loaded<DemonstrationOffer | undefined> {
  /** Whether the cluster has code of the student's to show. It stays true during later checks. */
  readonly isReady: boolean;
}

/** @param hasPassed whether the whole lab has passed, so that no file needs the check */
export function useDemonstration(
  { findOffer }: WorkspaceServices,
  files: SourceFiles | undefined,
  view: ReportView | undefined,
  hasPassed: boolean,
): Demonstration {
  const check = useCallback(async () => {
    if (!files || !view) return undefined;
    const done = view.groups.flatMap(({ id, state }) => (state === "done" ? [id] : []));
    const askedFirst = view.groups.toSorted(
      (a, b) => Number(a.isOptional ?? false) - Number(b.isOptional ?? false),
    );
    const left = askedFirst.flatMap(({ id, state }) => (state === "done" ? [] : [id]));
    return findOffer?.(files, done, left);
  }, [findOffer, files, view]);
  const offer = useLoaded(check, findOffer !== undefined && !hasPassed);
  const [hasFile, setHasFile] = useState(false);
  const hasFileNow = offer.value ? "file" in offer.value : hasFile;
  if (hasFileNow !== hasFile) setHasFile(hasFileNow);
  return { ...offer, isReady: hasPassed || hasFile };
}
