import { RunReplay } from "@/app/[locale]/labs/cluster/assigned";
import { threadOfRun } from "@/lib/classes/actions/comments";
import type { RunDetail } from "@/lib/classes/reports/missions";
import type { RunState } from "@/lib/contract/assigned-mission";
import { applyGradingRules, missionLab } from "@/lib/contract/mission";
import * as messages from "@/lib/i18n/messages/class-missions";
import { missionOf } from "@/lib/site/missions";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Notice } from "@/lib/ui/primitives/notice";
import { type Status, StatusMark } from "@/lib/ui/primitives/status-mark";
import progress from "@/lib/ui/progress/progress.module.css";
import { AdjustButtons } from "../../../_parts/adjustments";
import styles from "../../../_parts/classes.module.css";
import { CommentThread } from "../../../_parts/comments";
import { ActionForm } from "../../../_parts/forms.client";
import { ClassFrame } from "../../../_parts/frame";
import { flagsOf } from "../../../_parts/marks";
import type { ClassPage } from "../../../_parts/open-page";
import { pageWhileSitting } from "../../../_parts/while-sitting";
import layout from "./attempt.module.css";

interface Props {
  page: ClassPage;
  detail: RunDetail;
}

const marks: Record<RunState, Status> = {
  unfinished: "open",
  verifying: "running",
  passed: "verified",
  failed: "failed",
  unverified: "error",
};

/** One attempt at an assigned mission, with its replay. */
export async function MissionRun({ page, detail }: Props) {
  const { t, locale, base } = page;
  const { student, assignment, result, run, history } = detail;
  const words = messages[locale];
  const refusal = await pageWhileSitting(page, detail.mission);
  if (refusal) return refusal;
  const mission = await missionOf(missionLab(detail.mission));
  const index = history.indexOf(run);
  const links = [
    [t.attempt.earlier, history[index - 1]?.id],
    [t.attempt.later, history[index + 1]?.id],
  ];

  return (
    <ClassFrame page={page} tab="gradebook">
      <div className={styles.bar}>
        <h2>
          <Link href={`${base}/students/${student.id}`}>{page.nameOf(student)}</Link> ·{" "}
          {assignment.leftOut ? (
            assignment.title[locale]
          ) : (
            <Link href={`/${locale}${assignment.path}`}>{assignment.title[locale]}</Link>
          )}
        </h2>
        {links.map(
          ([label, id]) =>
            id && (
              <LinkButton key={label} size="small" href={`${base}/attempts/${id}`}>
                {label}
              </LinkButton>
            ),
        )}
      </div>
      <div className={classNames(progress.facts, layout.facts)}>
        <StatusMark status={marks[run.state]}>{words.states[run.state]}</StatusMark>
        <span>{t.attempt.position(index + 1, history.length)}</span>
        <span>{words.started(page.time(run.startedAt))}</span>
        <span>{words.received(page.time(run.receivedAt))}</span>
        <span>
          {t.work.score}{" "}
          <strong>{`${result.counts ? result.score : "–"}/${result.maximum}`}</strong>{" "}
          {flagsOf(page, result).map((flag) => `· ${flag} `)}
          {page.editable && (
            <AdjustButtons page={page} student={student} assignment={assignment} result={result} />
          )}
        </span>
      </div>
      {detail.hasFinalReplay && <p className={styles.note}>{words.finalReplay}</p>}
      <Trouble page={page} detail={detail} />
      {mission && (
        <RunReplay
          key={run.id}
          locale={locale}
          mission={applyGradingRules(mission, detail.judging)}
          recording={detail.recording}
          sources={detail.sources}
          inputsInTime={detail.inputsInTime}
          isRefuted={run.state === "failed"}
        />
      )}
      <CommentThread page={page} thread={threadOfRun(detail)} />
    </ClassFrame>
  );
}

/** Why a completed attempt has no score, and what the instructor can do about it. */
function Trouble({ page, detail }: Props) {
  const { student, assignment, result, run, report } = detail;
  const { unverified, offline } = messages[page.locale];
  if (run.state === "unverified") {
    return (
      <Notice tone="warn" title={unverified.title} className={styles.block}>
        <p>{unverified.text}</p>
        {page.staff && report?.stop && (
          <p>
            <code translate="no">{`${report.stop.code} ${report.stop.message ?? ""}`}</code>
          </p>
        )}
        {page.editable && report?.verdict === "error" && (
          <ActionForm
            {...page.action("verify-again", { runId: run.id })}
            submit={unverified.again}
          />
        )}
      </Notice>
    );
  }
  if (run.state === "failed")
    return <p className={styles.note}>{report?.tests[0]?.failure?.message?.[page.locale]}</p>;
  if (result.hold !== "offline" || result.attemptId !== run.id) return null;
  const sitting = { assignmentId: assignment.id, memberId: student.id };
  return (
    <Notice tone="warn" title={offline.title} className={styles.block}>
      <p>{offline.text(page.time(detail.playedAt), page.time(run.receivedAt))}</p>
      {page.editable && (
        <ActionForm {...page.action("accept-late-work", sitting)} submit={offline.accept} />
      )}
    </Notice>
  );
}
