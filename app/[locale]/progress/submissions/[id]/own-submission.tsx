/** The parts of a submission's page that only its author gets, in a class or outside one. */
import { notFound } from "next/navigation";
import { cache, type ReactNode } from "react";
import type { Viewer } from "@/lib/auth";
import { secrets } from "@/lib/config";
import { parseBreakItId } from "@/lib/contract/break-it";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { Problem } from "@/lib/i18n/problem";
import { getSubmission, type SubmissionDetail } from "@/lib/progress";
import { findGradable } from "@/lib/site/gradable";
import { findOfferedLab } from "@/lib/site/labs";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "@/lib/ui/progress/progress.module.css";
import { GradeAgain } from "./grade-again.client";
import { RestoreDraft } from "./restore.client";

/** A request reads the submission once. */
export const findSubmission = cache(
  async (viewer: Viewer, id: string): Promise<SubmissionDetail> => {
    try {
      return await getSubmission(database(), viewer, secrets().grade, id);
    } catch (error) {
      if (error instanceof Problem && error.code === "not-found") notFound();
      throw error;
    }
  },
);

interface Props {
  readonly locale: Locale;
  readonly viewer: Viewer;
  readonly id: string;
}

export async function SubmissionActions({ locale, viewer, id }: Props): Promise<ReactNode> {
  const submission = await findSubmission(viewer, id);
  const lab = await findGradable(submission.lab);
  const isMission = lab?.kind === "mission";
  const labId = parseBreakItId(submission.lab)?.lab ?? submission.lab;
  if (!isMission && !(await findOfferedLab(labId, locale))) return null;

  const text = messages[locale].progress.submission;
  return (
    <>
      {submission.verdict === "error" && submission.report?.stop?.code !== "outdated" && (
        <GradeAgain
          locale={locale}
          lab={submission.lab}
          files={submission.files}
          label={text.again}
          problems={messages[locale].workspace.submit.problem}
        />
      )}
      {!isMission && <RestoreDraft locale={locale} submissionId={id} />}
      {lab && (
        <LinkButton size="small" href={`/${locale}${lab.page}`}>
          {text.toLab}
        </LinkButton>
      )}
    </>
  );
}

export async function SubmissionNotices({ locale, viewer, id }: Props): Promise<ReactNode> {
  const submission = await findSubmission(viewer, id);
  const lab = await findGradable(submission.lab);
  const text = messages[locale].progress.submission;
  const { results } = messages[locale].workspace;
  return (
    <>
      {lab && lab.version !== submission.labVersion && (
        <Notice tone="info" className={styles.note}>
          {text.otherVersion}
        </Notice>
      )}
      {submission.passedEarlierVersion && lab?.kind !== "mission" && (
        <Notice tone="info" title={results.labUpdated} className={styles.note}>
          {results.labUpdatedHelp}
        </Notice>
      )}
      {submission.diverged && (
        <Notice tone="warn" className={styles.note}>
          {text.divergence}
        </Notice>
      )}
    </>
  );
}
