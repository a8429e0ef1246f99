import type { ReactNode } from "react";
import type { CourseProblem } from "@/lib/classes/course/problems";
import { listTaskSources } from "@/lib/classes/actions/exams";
import { findTasksWith, listEntries } from "@/lib/classes/model/exam";
import { type TaskKind, taskKinds } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import * as messages from "@/lib/i18n/messages/class-exams";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import { Link } from "@/lib/ui/primitives/link";
import shared from "../../../_parts/classes.module.css";
import { DataTable } from "../../../_parts/data-table";
import { type ClassPage, withQuery } from "../../../_parts/open-page";
import { type RepairChoice, RepairDialog } from "../../../_parts/repair-dialog";
import { examPath, type ExamProps } from "./frame";
import styles from "./staff.module.css";
import { mayShowQuestions, summarizeBy, type TaskSummary } from "./summary";
import { SummaryCells } from "./task-table";

/** Returns a function that gives an entry's title, or its id if the course no longer has it. */
export async function loadEntryTitles({
  scope,
  locale,
}: ClassPage): Promise<(kind: TaskKind, source: string) => string> {
  const { missions, generators } = await listTaskSources(scope);
  const titles = new Map(missions.map(({ id, title }) => [id, title]));
  for (const { id, title } of generators) titles.set(`question:${id}`, title);
  return (kind, source) => titles.get(`${kind}:${source}`)?.[locale] ?? source;
}

interface Props extends ExamProps {
  /** The questions whose answer another exam has released. */
  released: ReadonlySet<string>;
  problems: readonly CourseProblem[];
}

/**
 * The results of each question and mission, in whichever task it was drawn. The table is folded
 * while students can sit the exam, because those in the room may see this page.
 */
export async function EntryTable(props: Props): Promise<ReactNode> {
  const { page, exam } = props;
  const words = messages[page.locale];
  const { graded, average, fullMarks } = words.tasks;
  const getTitle = await loadEntryTitles(page);
  const summarize = summarizeBy(exam.rows, ({ kind, source }) => `${kind}:${source}`);
  return (
    <details open={mayShowQuestions(exam)} className={styles.entries}>
      <summary>{words.results.byEntry}</summary>
      <p className={shared.note}>{words.results.poolNote}</p>
      <DataTable
        label={words.results.byEntry}
        head={[words.results.entry, graded, average, fullMarks, page.editable && page.t.actions]}
      >
        {taskKinds.map((kind) =>
          listEntries(exam.tasks, kind).map((source) => (
            <EntryRow
              key={source}
              {...props}
              kind={kind}
              source={source}
              title={getTitle(kind, source)}
              summary={summarize(`${kind}:${source}`)}
            />
          )),
        )}
      </DataTable>
    </details>
  );
}

interface RowProps extends Props {
  kind: TaskKind;
  source: string;
  title: string;
  summary: TaskSummary;
}

function EntryRow({ page, exam, released, problems, kind, source, title, summary }: RowProps) {
  const { correction, setup } = messages[page.locale];
  const tasks = findTasksWith(exam.tasks, kind, source);
  const taskId = tasks[0]!.id;
  // Release 1.1 repaired an entry in one task at a time.
  const applied = [...new Set(tasks.map(({ corrections }) => corrections.get(source)))];
  const current = applied.filter((each) => each !== undefined);
  const facts = [
    kind === "question" && source,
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
      </th>
      <SummaryCells summary={summary} />
      {page.editable && (
        <td className={shared.tight}>
          <EntryRepair
            page={page}
            exam={exam}
            problems={problems}
            kind={kind}
            source={source}
            title={title}
          />
        </td>
      )}
    </tr>
  );
}

interface RepairProps extends ExamProps, Pick<RowProps, "problems" | "kind" | "source" | "title"> {
  look?: ButtonLook;
}

/** The Repair button of a question or a mission, with the likeliest correction preselected. */
export function EntryRepair({
  page,
  exam,
  problems,
  kind,
  source,
  title,
  look,
}: RepairProps): ReactNode {
  const tasks = findTasksWith(exam.tasks, kind, source);
  const current = tasks.flatMap(({ corrections }) => corrections.get(source) ?? []);
  const hasNewKey = problems.some(
    ({ question }) => question?.source === source && question.change.startsWith("key"),
  );
  const choices = new Set<RepairChoice>(hasNewKey ? ["new-key"] : current);
  choices.add("full-credit");
  if (kind === "question") choices.add("new-key");
  if (current.length > 0) choices.add("none");
  const entry = { examId: exam.id, taskId: tasks[0]!.id, source };
  const prompt = isFixedQuestion(source) ? title : undefined;
  return (
    <RepairDialog page={page} entry={entry} prompt={prompt} choices={[...choices]} look={look} />
  );
}
