import { evidenceOf } from "@/lib/contract/evidence";
import type { Locale } from "@/lib/i18n/locales";
import { useReader } from "@/lib/progress/client/use-reader";
import type { WorkspaceInput } from "@/lib/ui/workspace/use-workspace-value";
import { useAssignments } from "./use-assignments.client";

type ReaderInput = Omit<WorkspaceInput, "lab" | "services" | "setup">;

/** The workspace's props that depend on the reader. After signing in, they return to `path`. */
export function useReaderInput(lab: string, locale: Locale, path: string): ReaderInput {
  const { viewer, evidence } = useReader();
  const { assignments, reload } = useAssignments(lab, locale, viewer?.id);
  const back = `?next=${encodeURIComponent(`/${locale}${path}`)}`;
  return {
    viewer: {
      signedIn: Boolean(viewer),
      signUpHref: `/${locale}/sign-up${back}`,
      signInHref: `/${locale}/sign-in${back}`,
    },
    progressHref: `/${locale}/progress`,
    evidence: evidenceOf(evidence, lab),
    assignments,
    reloadAssignments: reload,
  };
}
