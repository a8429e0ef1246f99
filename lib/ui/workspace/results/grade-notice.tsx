"use client";
import { useLocale, useTranslations } from "next-intl";
import type { ReactNode } from "react";
import { sameFiles } from "@/lib/contract/report";
import * as goalWords from "@/lib/i18n/messages/goals";
import { describeVerdict } from "@/lib/ui/progress/verdict-text";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { NextButtons } from "@/lib/ui/tracks/next-buttons";
import { useFiles, useWorkspace } from "../context";
import type { Grade } from "../editor-stages";
import { ExperimentButton } from "../experiment/invitation";
import { ContinueButton } from "./continue-button";
import styles from "./results.module.css";

interface Props {
  readonly grade: Grade;
  /** False while the results of a browser's run, which have buttons of their own, are shown. */
  readonly offersNext: boolean;
}

/** The server's verdict on the student's goal, and the next step after a success. */
export function GradeNotice({ grade, offersNext }: Props): ReactNode {
  const t = useTranslations("workspace");
  const locale = useLocale() === "zh" ? "zh" : "en";
  const { lab, files, stages, assignments, progressHref, next } = useWorkspace();
  const text = useFiles(files);
  const { verdict } = grade;
  const hasPoints = assignments?.afterGrade === grade.submission.id;
  const { title, details } = describeVerdict(verdict, lab.groups, locale, hasPoints);
  const progress = <Link href={progressHref}>{t("submit.progressLink")}</Link>;
  // The results say that the lab was updated.
  if (grade.isCoveredByEarlierPass) return null;

  if (verdict.result === "failed") {
    if (!stages.isGradeCurrent) return <p className={styles.quiet}>{t("results.failedEarlier")}</p>;
    const hadPassed = verdict.left.every((id) => stages.status.stages.get(id) === "verified");
    const stillCounts = hadPassed || stages.status.pass === "verified";
    const help = stillCounts ? goalWords[locale].stillCounts : t("results.failedOnServerHelp");
    return (
      <Notice tone="fail" title={title}>
        {[...details, help].join(" ")} {progress}
      </Notice>
    );
  }

  const isSameCode = sameFiles(grade.files, text);
  const help = t(isSameCode ? "results.verifiedHelp" : "results.verifiedEarlierHelp");
  const hasAddedStages = verdict.isWholeLab && grade.passing.length < lab.groups.length;
  const onward = verdict.result === "verified" ? next : undefined;
  // After a pass of the whole lab, its card has the next steps.
  const hasButtons = offersNext && !verdict.isWholeLab && !stages.toSubmit;
  return (
    <Notice tone={verdict.result === "verified" ? "ok" : "info"} title={title}>
      {hasButtons && (
        <div className={classNames(styles.ways, styles.leading)}>
          {onward && <NextButtons size="small" next={onward} />}
          {verdict.result === "verified" && <ExperimentButton />}
          {stages.current && <ContinueButton stage={stages.current.id} isMain={!onward} />}
        </div>
      )}
      {details.length > 0 ? details.join(" ") : help} {progress}
      {hasAddedStages && <div>{t("results.addedStages")}</div>}
    </Notice>
  );
}
