import { ArrowLeft } from "lucide";
import { redirect } from "next/navigation";
import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { findGradable } from "@/lib/site/gradable";
import { getViewer } from "@/lib/auth";
import { findClassOfAttempt } from "@/lib/classes/reports/attempts";
import { classSite } from "@/lib/site/classes";
import { type GoalVerdict, listJudgedStages } from "@/lib/contract/goal-verdict";
import { messages } from "@/lib/i18n/messages";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { GoalMark } from "@/lib/ui/progress/goal-mark";
import { FilesView } from "@/lib/ui/progress/files-view";
import styles from "@/lib/ui/progress/progress.module.css";
import { primerPage } from "@/lib/site/primer";
import { ReportList } from "@/lib/ui/progress/report-list";
import { Time } from "@/lib/ui/primitives/time";
import { SubmissionMark } from "@/lib/ui/progress/submissions-table";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../../../page-locale";
import { AwaitVerdict } from "./await-verdict.client";
import { ByGoal, judgeOnEachTrack } from "./by-goal";
import { findSubmission, SubmissionActions, SubmissionNotices } from "./own-submission";
import { StoredOpenProblem } from "./stored-open-problem";
import { StoredRun } from "./stored-run.client";

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].progress.submissions,
}));

export default async function SubmissionPage({ params }: LocaleProps<"id">) {
  const locale = await pageLocale(params);
  const { id } = await params;
  const viewer = await getViewer();
  if (!viewer)
    redirect(`/${locale}/sign-in?next=/${locale}/progress/submissions/${encodeURIComponent(id)}`);

  const classId = await findClassOfAttempt(await classSite(), viewer, id);
  if (classId) redirect(`/${locale}/classes/${classId}/attempts/${id}`);

  const submission = await findSubmission(viewer, id);
  const lab = await findGradable(submission.lab);
  const isMission = lab?.kind === "mission";

  const text = messages[locale].progress.submission;
  const { report } = submission;
  const [handedIn, afterwards] = text.handedIn.split("{date}");
  const labTitle = lab?.title[locale] ?? submission.lab;
  const verdicts = await judgeOnEachTrack(viewer, submission, locale);
  const primer = await primerPage(locale);

  function renderFacts(verdict: GoalVerdict | undefined): ReactNode {
    const counted = verdict && listJudgedStages(verdict);
    const tests = (report?.tests ?? []).filter(({ group }) => counted?.includes(group) ?? true);
    const passed = tests.filter(({ status }) => status === "passed").length;

    return (
      <p className={styles.facts}>
        {verdict && lab ? (
          <GoalMark locale={locale} verdict={verdict} stages={lab.groups} />
        ) : (
          <SubmissionMark locale={locale} state={submission.state} verdict={submission.verdict} />
        )}
        {tests.length > 0 && (
          <span>{fill(messages[locale].progress.tests, { passed, all: tests.length })}</span>
        )}
        <span>
          {handedIn}
          <Time at={submission.at} language={locale} />
          {afterwards}
        </span>
        {report && !isMission && <span>{fill(text.seed, { seed: report.seed })}</span>}
      </p>
    );
  }

  return (
    <Page narrow>
      <p className={styles.back}>
        <Link href={`/${locale}/progress`}>
          <Icon of={ArrowLeft} size={14} /> {text.back}
        </Link>
      </p>
      <h1>{fill(text.title, { lab: labTitle })}</h1>
      <ByGoal verdicts={verdicts} render={renderFacts} />
      <div className={styles.actions}>
        <SubmissionActions locale={locale} viewer={viewer} id={id} />
      </div>
      <SubmissionNotices locale={locale} viewer={viewer} id={id} />
      {report && <StoredOpenProblem report={report} lab={lab} locale={locale} />}
      <h2 className={styles.heading}>{text.report}</h2>
      {report ? (
        <ByGoal
          verdicts={verdicts}
          render={(verdict) => (
            <ReportList
              asked={
                verdict &&
                (verdict.result === "partial" ? verdict.passing : listJudgedStages(verdict))
              }
              locale={locale}
              report={report}
              lab={lab ?? null}
              primer={primer}
              picture={(test) => (
                <StoredRun
                  url={`/api/submissions/${encodeURIComponent(id)}`}
                  lab={submission.lab}
                  test={test.id}
                  title={lab?.tests.find(({ id }) => id === test.id)?.title[locale] ?? test.id}
                  locale={locale}
                  words={messages[locale].workspace.trace}
                />
              )}
            />
          )}
        />
      ) : (
        <AwaitVerdict id={id}>{submission.delayed ? text.delayed : text.pending}</AwaitVerdict>
      )}
      <h2 className={styles.heading}>{text.files}</h2>
      <FilesView files={submission.files} />
    </Page>
  );
}
