"use client";
import type { ReactNode } from "react";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import { describeVerdict, type VerdictText } from "@/lib/ui/progress/verdict-text";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHasText, useWorkspace } from "../context";
import type { Grade } from "../editor-stages";
import { useLocale, useWords } from "../words";
import styles from "./results.module.css";

interface Props {
  readonly grade: Grade;
}

function useVerdictText({ verdict, submission }: Grade): VerdictText {
  const locale = useLocale();
  const { lab, assignments } = useWorkspace();
  const hasPoints = assignments?.afterGrade === submission.id;
  return describeVerdict(verdict, lab.groups, locale, hasPoints);
}

/** The server's verdict on the student's goal, where no card tells it. */
export function GradeNotice({ grade }: Props): ReactNode {
  const t = useWords();
  const locale = useLocale();
  const { stages, progressHref } = useWorkspace();
  const { title, details } = useVerdictText(grade);
  const { verdict } = grade;
  // The results say that the lab was updated.
  if (grade.isCoveredByEarlierPass) return null;

  if (verdict.result !== "failed") {
    return (
      <p className={styles.quiet}>
        <GradeDetails grade={grade} hasTitle />
      </p>
    );
  }

  if (!stages.isGradeCurrent) return <p className={styles.quiet}>{t.results.failedEarlier}</p>;
  const hadPassed = verdict.left.every((id) => stages.status.stages.get(id) === "verified");
  const { assignment } = verdict.goal;
  const lacksPass = assignment ? !assignment.isSettled : stages.status.hasPassedSeparately;
  const stillCounts = hadPassed || stages.status.pass === "verified";
  let help = stillCounts ? goalWords[locale].stillCounts : t.results.failedOnServerHelp;
  if (hadPassed && lacksPass && verdict.left.length > 0) help = separateRuns[locale].submit;
  return (
    <Notice tone="fail" title={title}>
      {[...details, help].join(" ")} <Link href={progressHref}>{t.submit.progressLink}</Link>
    </Notice>
  );
}

/** The sentences about a grade that has verified stages. */
export function GradeDetails({
  grade,
  hasTitle,
}: Props & { readonly hasTitle: boolean }): ReactNode {
  const t = useWords();
  const { lab, files, progressHref } = useWorkspace();
  const { title, details } = useVerdictText(grade);
  const isSameCode = useHasText(files, grade.files);
  const help = isSameCode ? t.results.verifiedHelp : t.results.verifiedEarlierHelp;
  const hasAddedStages = grade.verdict.isWholeLab && grade.passing.length < lab.groups.length;
  return (
    <>
      {hasTitle && <strong className={styles.verdict}>{title}</strong>}{" "}
      {details.length > 0 ? details.join(" ") : help} {hasAddedStages && t.results.addedStages}{" "}
      <Link href={progressHref}>{t.submit.progressLink}</Link>
    </>
  );
}
