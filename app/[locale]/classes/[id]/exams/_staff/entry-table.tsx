import type { ReactNode } from "react";
import { toRepairFields } from "@/lib/classes/actions/forms/repair";
import { listTaskSources } from "@/lib/classes/actions/exams";
import type { CourseProblem } from "@/lib/classes/course/problems";
import type { Entry } from "@/lib/classes/model/available-entries";
import { findTasksWith } from "@/lib/classes/model/exam";
import { missionItem } from "@/lib/classes/model/item";
import { tallyAnswers, type WordingTally } from "@/lib/classes/reports/answer-tally";
import { type MistakeTally, tallyMistakes } from "@/lib/classes/reports/common-mistakes";
import type { Correction, TaskKind } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { getExamWords } from "@/lib/i18n/messages/class-problem-sets";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { percentText } from "../../../_parts/messages";
import { type ClassPage, withQuery } from "../../../_parts/open-page";
import { type RepairChoice, RepairDialog } from "../../../_parts/repair-dialog";
import { examPath, type ExamProps } from "./frame";
import { doubtsKey, MistakeBars, OptionBars } from "./option-tally";
import styles from "./results.module.css";
import type { EntrySummary } from "./summary";

/** Returns a function that gives an entry's title, or its id if the course no longer has it. */
export async function loadEntryTitles({
  scope,
  locale,
}: ClassPage): Promise<(kind: TaskKind, source: string) => string> {
  const { generators } = await listTaskSources(scope);
  const questions = new Map(generators.map((each) => [each.id, each]));
  return (kind, source) => {
    const found =
      kind === "mission" ? scope.catalog.items.get(missionItem(source)) : questions.get(source);
    return found?.title[locale] ?? source;
  };
}

interface Props extends ExamProps {
  entries: readonly EntrySummary[];
  /** The questions whose answer another exam has released. */
  released: ReadonlySet<string>;
  problems: readonly CourseProblem[];
}

/** The results of some questions and missions, in whichever task they were drawn. */
export async function EntryTable(props: Props): Promise<ReactNode> {
  const { page, exam, entries } = props;
  const { results, tasks } = getExamWords(page.locale, exam);
  const getTitle = await loadEntryTitles(page);
  const sources = entries.map(({ source }) => source);
  const tallies = await tallyAnswers(page.scope, exam, sources);
  const mistakes = await tallyMistakes(page.scope, exam, sources);
  return (
    <DataTable
      label={results.byEntry}
      className={styles.entries}
      head={[results.entry, tasks.average, results.choices, page.editable && page.t.actions]}
    >
      {entries.map((entry) => {
        const { kind, source } = entry;
        const wordings = tallies.get(source);
        // The students may have had an earlier wording than the course has now.
        const title = wordings?.[0]?.prompt[page.locale] ?? getTitle(kind, source);
        const row = {
          entry,
          title,
          wordings,
          mistakes: kind === "question" ? mistakes.get(source) : undefined,
        };
        return <EntryRow key={`${kind} ${source}`} {...props} {...row} />;
      })}
    </DataTable>
  );
}

interface RowProps extends Props {
  entry: EntrySummary;
  title: string;
  /** Only a quiz's question has them. */
  wordings: readonly WordingTally[] | undefined;
  /** Only a generated question has them. */
  mistakes: MistakeTally | undefined;
}

function EntryRow({ page, exam, released, problems, entry, title, wordings, mistakes }: RowProps) {
  const { locale } = page;
  const { correction, results, setup } = getExamWords(locale, exam);
  const { kind, source, drawn, graded, fullMarks, percent } = entry;

  const tasks = findTasksWith(exam.tasks, kind, source);
  const taskId = tasks[0]!.id;
  // Release 1.1 repaired an entry in one task at a time.
  const applied = [...new Set(tasks.map(({ repairs }) => repairs.get(source)?.correction))];
  const current = applied.filter((each) => each !== undefined);

  const facts = [
    isFixedQuestion(source) && source,
    released.has(source) && setup.released,
    ...current.map((each) => correction.applied[each]),
    applied.length > 1 && correction.partly,
  ];
  const href = withQuery(`${examPath({ page, exam })}/tasks/${taskId}`, { entry: source });

  return (
    <tr>
      <th scope="row">
        <Link href={href}>{inlineMarkup(title)}</Link>
        <small>{facts.filter(Boolean).join(" · ")}</small>
        {current.length === 0 && wordings?.some(doubtsKey) && (
          <div className={styles.doubt}>
            <StatusMark status="warning" wrap>
              {results.checkKey}
            </StatusMark>
          </div>
        )}
      </th>
      <td className={styles.average}>
        <strong>{percentText(percent)}</strong>
        {graded > 0 && <small>{results.fullMarksOf(fullMarks, graded)}</small>}
        {drawn > graded && <small>{results.pending(drawn - graded)}</small>}
      </td>
      <td className={styles.choices}>
        {drawn === 0 && <span className={styles.quiet}>{results.nobody}</span>}
        {drawn > 0 && !wordings && !mistakes && (
          <span className={styles.quiet}>{results.varies}</span>
        )}
        {mistakes && <MistakeBars locale={locale} tally={mistakes} />}
        {wordings && <OptionBars locale={locale} wordings={wordings} />}
      </td>
      {page.editable && (
        <td className={shared.tight}>
          <RepairDialog
            page={page}
            entry={{ examId: exam.id, taskId, source }}
            stored={toRepairFields(tasks, source)}
            prompt={kind === "question" ? title : undefined}
            choices={listChoices(entry, current, problems)}
            wordings={wordings}
            look={{ kind: "secondary" }}
          />
        </td>
      )}
    </tr>
  );
}

/** The corrections that an entry allows, starting with the likeliest. */
function listChoices(
  { kind, source }: Entry,
  current: readonly Correction[],
  problems: readonly CourseProblem[],
): RepairChoice[] {
  const change = problems.find(({ question }) => question?.source === source)?.question?.change;
  const choices = new Set<RepairChoice>();
  if (change === "key" || change === "key-and-prompt") choices.add("new-key");
  if (current.includes("full-credit")) choices.add("full-credit");
  if (isFixedQuestion(source)) choices.add("ticked-key");
  else if (current.includes("new-key")) choices.add("new-key");
  choices.add("full-credit");
  // A generator's options differ for each student, so only the course can correct its key.
  if (kind === "question" && !isFixedQuestion(source)) choices.add("new-key");
  if (current.length > 0) choices.add("none");
  return [...choices];
}
