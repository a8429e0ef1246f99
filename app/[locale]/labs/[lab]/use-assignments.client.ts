"use client";
import { useEffect, useMemo, useReducer, useState } from "react";
import { keepAsking } from "@/lib/browser/keep-asking";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import { useRestoreCount } from "@/lib/ui/loading/use-restore-count";
import type { AssignmentsRequest, LabAssignments } from "@/lib/ui/workspace/types";

interface Loaded {
  readonly viewerId: string;
  readonly restoreCount: number;
  readonly assignments: LabAssignments | undefined;
}

interface Assignments {
  readonly assignments: LabAssignments | undefined;
  readonly request: AssignmentsRequest;
  /** Loads them again, with the scores after this submission's grade. */
  readonly reload: (afterGrade: string) => void;
  /** Loads them again, for new replies and notes. */
  readonly refresh: () => void;
}

/** The viewer's assignments for a lab. No request is sent for guests. */
export function useAssignments(
  lab: string,
  locale: Locale,
  viewerId: string | undefined,
): Assignments {
  const [loaded, setLoaded] = useState<Loaded>();
  const [hasFailed, setFailed] = useState(false);
  const [afterGrade, reload] = useState<string>();
  const [refreshCount, refresh] = useReducer((count: number) => count + 1, 0);
  const restoreCount = useRestoreCount();

  useEffect(() => {
    if (!viewerId) return;
    return keepAsking(
      () => getJson<{ assignments?: LabAssignments }>(`/api/classes/labs/${lab}?locale=${locale}`),
      ({ assignments }) => {
        setLoaded({
          viewerId,
          restoreCount,
          assignments: assignments && { ...assignments, afterGrade },
        });
      },
      () => setFailed(true),
    );
  }, [lab, locale, viewerId, afterGrade, restoreCount, refreshCount]);

  const own = loaded?.viewerId === viewerId ? loaded : undefined;
  const assignments = useMemo(() => {
    if (!own?.assignments || own.restoreCount === restoreCount) return own?.assignments;
    // On a restored page, the scores may be old. The lab still counts as assigned while they load.
    return { ...own.assignments, items: [], afterGrade: undefined };
  }, [own, restoreCount]);

  if (own || !viewerId) return { assignments, request: "answered", reload, refresh };
  return { assignments, request: hasFailed ? "failed" : "waiting", reload, refresh };
}
