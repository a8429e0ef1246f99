"use client";
import { useMemo, useSyncExternalStore } from "react";
import { type Goal, type Goals, listGoals } from "@/lib/contract/goal";
import { type GoalLab, listGoalSources } from "../../_progress/lab-goals";
import type { StudyPlan } from "../../_progress/next-step";

function watchHash(listener: () => void): () => void {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}

/** The reader's goals in a lab. A URL that ends with `#assignment-<id>` puts that one first. */
export function useGoals(
  plan: StudyPlan,
  lab: GoalLab,
  track: string,
  assignments: readonly Goal[] | undefined,
): Goals {
  const hash = useSyncExternalStore(
    watchHash,
    () => location.hash,
    () => "",
  );
  return useMemo(() => {
    const isLinked = ({ assignment }: Goal): boolean => hash === `#assignment-${assignment?.id}`;
    const linkedFirst = assignments?.toSorted((a, b) => Number(isLinked(b)) - Number(isLinked(a)));
    return listGoals(listGoalSources(plan, lab, linkedFirst), track);
  }, [plan, lab, track, assignments, hash]);
}
