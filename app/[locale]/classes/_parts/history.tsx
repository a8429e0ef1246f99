import { group } from "d3-array";
import type { ReactNode } from "react";
import { listUndoableMatches } from "@/lib/classes/actions/matches";
import { createRenamer } from "@/lib/classes/history/current-names";
import { type ClassChange, listScoreChanges, type RecordedScore } from "@/lib/classes/history/list";
import { loadAssignments } from "@/lib/classes/model/assignments";
import type { StudentRecord } from "@/lib/classes/reports/student-record";
import type { Text } from "@/lib/contract/text";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as grades from "@/lib/i18n/messages/class-grades";
import * as messages from "@/lib/i18n/messages/class-history";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { AdjustmentNote } from "./adjustments";
import styles from "./classes.module.css";
import { CommentText } from "./comment-text";
import { DataTable } from "./data-table";
import type { ClassPage } from "./open-page";
import { UndoImport } from "./undo-import";
import { UndoMatch } from "./undo-match";

interface Props {
  page: ClassPage;
  changes: readonly ClassChange[];
}

/** Returns a function that gives a stored name of an assignment as the other pages show it. */
export async function loadNamer({ scope, locale }: ClassPage): Promise<(stored: Text) => string> {
  const rename = createRenamer(await loadAssignments(scope, scope.classId));
  return (stored) => rename(stored)[locale];
}

/** A whole term can be assigned at once, and one entry can change everybody's score. */
const maxListed = 5;

/** An entry in a student's record has only that student's scores, and can be undone there. */
export async function HistoryTable({
  page,
  changes,
  record,
}: Props & { record?: StudentRecord }): Promise<ReactNode> {
  const { t, locale, time } = page;
  const words = messages[locale];
  const { adjust } = grades[locale];
  const scoreFilter = record
    ? { memberId: record.student.id }
    : { changeIds: changes.map(({ id }) => id) };
  const scores = group(await listScoreChanges(page.scope, scoreFilter), ({ changeId }) => changeId);
  const nameOf = await loadNamer(page);
  const matches = page.editable && !record ? await listUndoableMatches(page.scope) : undefined;

  return (
    <DataTable
      label={t.nav.history}
      className={styles.stacked}
      head={[adjust.change, words.subject, words.scores, adjust.reason, adjust.when]}
    >
      {changes.map((change) => {
        const { id, kind, member, titles, reason, author, createdAt } = change;
        const listedTitles = titles.slice(0, maxListed).map(nameOf);
        const changedScores = scores.get(id) ?? [];
        const shownScores = record ? changedScores : changedScores.slice(0, maxListed);
        const reasons = new Set([reason, ...change.adjustments.map((each) => each.reason)]);
        if (kind === "new-rules") reasons.add(words.newRules);
        const hasAuthor =
          kind !== "new-rules" && !kind.startsWith("account-") && !kind.startsWith("lms-");

        return (
          <tr key={id}>
            <th scope="row">
              {words.kinds[kind]}
              <ChangedValues page={page} change={change} />
            </th>
            <td className={styles.text}>
              {[
                !record && member && page.nameOf({ id: change.memberId ?? "", name: member }),
                ...listedTitles,
              ]
                .filter(Boolean)
                .join(" · ")}
              {titles.length > maxListed && (
                <small>{forms[locale].more(titles.length - maxListed)}</small>
              )}
            </td>
            <td>
              {shownScores.map((score) => (
                <p key={score.id}>
                  {!record && !member && `${page.nameOf(score.member)} · `}
                  {listedTitles.join() !== nameOf(score.title) && `${nameOf(score.title)} · `}
                  <ScoreMove page={page} score={score} />
                </p>
              ))}
              {shownScores.length < changedScores.length && (
                <Link href={`${page.base}/history?entry=${id}`}>
                  {words.allScores(changedScores.length)}
                </Link>
              )}
              {kind === "import-marks" && !record && (
                <p>
                  <UndoImport page={page} which={{ changeId: id }} size="small" />
                </p>
              )}
              {matches?.has(id) && (
                <p>
                  <UndoMatch
                    page={page}
                    member={{ id: change.memberId ?? "", name: member ?? "" }}
                  />
                </p>
              )}
              {change.adjustments.map((adjustment) => (
                <AdjustmentNote
                  key={adjustment.id}
                  page={page}
                  adjustment={adjustment}
                  record={record}
                  showsValue={changedScores.length === 0}
                  showsTitle={titles.length === 0}
                />
              ))}
            </td>
            <td className={styles.text}>
              <CommentText text={[...reasons].filter(Boolean).join(" · ")} />
            </td>
            <td>
              <span className={styles.oneLine}>{time(createdAt)}</span>
              {hasAuthor && <small>{author ?? adjust.deletedAccount}</small>}
            </td>
          </tr>
        );
      })}
    </DataTable>
  );
}

/** The settings that an entry changed, one to a line. */
export function ChangedValues({
  page,
  change,
}: {
  page: ClassPage;
  change: ClassChange;
}): ReactNode {
  const { locale } = page;
  return change.values.map(({ field, before, after, label, section, subject }, index) => (
    <small key={index}>
      {subject && `${subject[locale]} · `}
      {section && `${section} · `}
      {messages[locale].fields[field]}
      {before !== undefined && `${before || "–"} → `}
      {label?.[locale] ?? (after || "–")}
    </small>
  ));
}

export function ScoreMove({ page, score }: { page: ClassPage; score: RecordedScore }): ReactNode {
  const format = (value: string) =>
    value === "excused" ? page.t.status.excused : value || messages[page.locale].noScore;
  return (
    <span className={styles.oneLine}>{`${format(score.before)} → ${format(score.after)}`}</span>
  );
}

/** Tells the staff why rows are missing. `changes` are the erasures of members, newest first. */
export function DeletionsNotice({ page, changes }: Props): ReactNode {
  const [latest] = changes;
  return (
    latest && (
      <Notice tone="info" className={styles.block}>
        {messages[page.locale].deleted(changes.length, page.time(latest.createdAt))}
      </Notice>
    )
  );
}
