"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import type { SourceFiles } from "@/lib/contract/report";
import type { SubmissionProblem } from "@/lib/contract/work";
import type { Locale } from "@/lib/i18n/locales";
import { labSubmissions } from "@/lib/progress/client/submissions";
import { Button } from "@/lib/ui/primitives/button";
import { openPage } from "@/lib/ui/shell/open-page";

interface Props {
  locale: Locale;
  lab: string;
  files: SourceFiles;
  label: string;
  problems: Readonly<Record<SubmissionProblem, string>>;
}

/**
 * Submits the same files again after the server failed to grade them, and opens that submission.
 */
export function GradeAgain({ locale, lab, files, label, problems }: Props) {
  const router = useRouter();
  const [state, setState] = useState<"idle" | "sending" | SubmissionProblem>("idle");
  async function resubmit(): Promise<void> {
    setState("sending");
    const answer = await labSubmissions({ lab, labVersion: "", seed: 1 }).submit(files);
    if (answer.state === "refused") return setState(answer.problem);
    setState("idle");
    openPage(`/${locale}/progress/submissions/${answer.id}`);
    router.refresh();
  }
  return (
    <>
      <Button size="small" busy={state === "sending"} onClick={() => void resubmit()}>
        {label}
      </Button>
      <span role="status">{state !== "idle" && state !== "sending" && problems[state]}</span>
    </>
  );
}
