"use client";
import { useCallback, useEffect, useRef, useState } from "react";
import { onPageRestored } from "@/lib/browser/page-restored";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import type { LabAssignments } from "@/lib/ui/workspace/types";

/** The viewer's assignments for a lab. No request is sent for guests. */
export function useAssignments(lab: string, locale: Locale, viewerId: string | undefined) {
  const [loaded, setLoaded] = useState<{ viewerId: string; assignments?: LabAssignments }>();
  /** The latest request. An earlier one's response may lack a grade. */
  const requests = useRef(0);
  const latestGrade = useRef<string>(undefined);
  const reload = useCallback(
    (afterGrade = latestGrade.current) => {
      if (!viewerId) return;
      latestGrade.current = afterGrade;
      const request = ++requests.current;
      const url = `/api/classes/labs/${lab}?locale=${locale}`;
      void getJson<{ assignments?: LabAssignments }>(url).then((response) => {
        if (!response || request !== requests.current) return;
        const { assignments } = response;
        setLoaded({
          viewerId,
          ...(assignments && { assignments: { ...assignments, afterGrade } }),
        });
      });
    },
    [lab, locale, viewerId],
  );
  useEffect(() => {
    const load = (): void => reload();
    load();
    window.addEventListener("online", load);
    return () => window.removeEventListener("online", load);
  }, [reload]);
  useEffect(
    () =>
      onPageRestored(() => {
        // The scores may be old. The lab still counts as assigned while they load.
        setLoaded(
          (old) =>
            old?.assignments && {
              ...old,
              assignments: { ...old.assignments, items: [], afterGrade: undefined },
            },
        );
        reload();
      }),
    [reload],
  );
  return { assignments: loaded?.viewerId === viewerId ? loaded?.assignments : undefined, reload };
}
