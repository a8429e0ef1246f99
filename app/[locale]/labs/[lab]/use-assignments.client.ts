"use client";
import { useCallback, useEffect, useState } from "react";
import { onPageRestored } from "@/lib/browser/page-restored";
import type { Locale } from "@/lib/i18n/locales";
import { getJson } from "@/lib/progress/client/http";
import type { LabAssignments } from "@/lib/ui/workspace/types";

/** The viewer's assignments for a lab. No request is sent for guests. */
export function useAssignments(lab: string, locale: Locale, viewerId: string | undefined) {
  const [loaded, setLoaded] = useState<{ viewerId: string; assignments?: LabAssignments }>();
  const reload = useCallback(() => {
    if (!viewerId) return;
    void getJson<{ assignments?: LabAssignments }>(
      `/api/classes/labs/${lab}?locale=${locale}`,
    ).then((answer) => answer && setLoaded({ viewerId, ...answer }));
  }, [lab, locale, viewerId]);
  useEffect(reload, [reload]);
  useEffect(
    () =>
      onPageRestored(() => {
        // The scores may be old. The lab still counts as assigned while they load.
        setLoaded(
          (old) => old?.assignments && { ...old, assignments: { ...old.assignments, items: [] } },
        );
        reload();
      }),
    [reload],
  );
  return { assignments: loaded?.viewerId === viewerId ? loaded?.assignments : undefined, reload };
}
