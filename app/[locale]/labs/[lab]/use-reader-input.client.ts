import { useCallback } from "react";
import { evidenceOf } from "@/lib/contract/evidence";
import type { Locale } from "@/lib/i18n/locales";
import { refreshClasswork } from "@/lib/progress/client/classwork";
import { useAccountId } from "@/lib/progress/client/use-account-id";
import { useReader } from "@/lib/progress/client/use-reader";
import type { WorkspaceInput } from "@/lib/ui/workspace/use-workspace-value";
import { useLabHelp } from "./help/use-lab-help.client";
import { useAssignments } from "./use-assignments.client";

type ReaderInput = Omit<WorkspaceInput, "lab" | "services" | "setup">;

/** The workspace's props that depend on the reader. After signing in, they return to `path`. */
export function useReaderInput(lab: string, locale: Locale, path: string): ReaderInput {
  const { evidence } = useReader();
  const accountId = useAccountId();
  const { assignments, request, reload, refresh } = useAssignments(lab, locale, accountId);
  const reloadAssignments = useCallback(
    (afterGrade: string) => {
      reload(afterGrade);
      refreshClasswork();
    },
    [reload],
  );

  const help = useLabHelp(assignments?.help, locale, refresh);

  const back = `?next=${encodeURIComponent(`/${locale}${path}`)}`;
  return {
    viewer: {
      signedIn: accountId !== undefined,
      signUpHref: `/${locale}/sign-up${back}`,
      signInHref: `/${locale}/sign-in${back}`,
    },
    progressHref: `/${locale}/progress`,
    evidence: evidenceOf(evidence, lab),
    assignments,
    assignmentsRequest: request,
    reloadAssignments,
    help,
  };
}
