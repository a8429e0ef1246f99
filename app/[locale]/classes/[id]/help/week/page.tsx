import type { ReactNode } from "react";
import { dayMs } from "@/lib/classes/basics/time";
import { examIdOf } from "@/lib/classes/model/kinds";
import { type CommonFailure, listCommonFailures } from "@/lib/classes/reports/common-failures";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import { listShownExams } from "@/lib/classes/secrecy/exam-solutions";
import * as messages from "@/lib/i18n/messages/class-help";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { getCopyPath } from "../../../_parts/attempt-path";
import styles from "../../../_parts/classes.module.css";
import { ClassFrame } from "../../../_parts/frame";
import { blockerTitle } from "../../../_parts/messages";
import {
  type ClassPage,
  createTitleMetadata,
  hideIfForbidden,
  openClass,
  type PageProps,
  withQuery,
} from "../../../_parts/open-page";
import { anonymousParam } from "../../../_parts/student-copy";
import { EntryTable } from "../../exams/_staff/entry-table";
import { mayShowQuestions, summarizeEntries } from "../../exams/_staff/summary";
import layout from "../help.module.css";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].week.title);

const mostFailures = 6;
const mostQuestions = 3;

/** For a projector: the last seven days' commonest failures and wrong answers. It names no student. */
export default async function WeekPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/help/week");
  const words = messages[page.locale].week;
  const book = await hideIfForbidden(getGradebook(page.scope));
  const since = book.now - 7 * dayMs;
  const failures = (await listCommonFailures(page.scope, book, since)).slice(0, mostFailures);
  return (
    <ClassFrame page={page} tab="help">
      <h2>{words.failures}</h2>
      {failures.length === 0 && <p>{words.noFailures}</p>}
      <ol className={layout.week}>
        {failures.map((failure) => (
          <FailureItem key={failure.lab.id + failure.test} page={page} failure={failure} />
        ))}
      </ol>
      <WrongAnswers page={page} book={book} since={since} />
      <p className={styles.note}>{words.note}</p>
    </ClassFrame>
  );
}

function FailureItem({ page, failure }: { page: ClassPage; failure: CommonFailure }): ReactNode {
  const { locale, base } = page;
  const words = messages[locale].week;
  const { lab, test, students, attemptId } = failure;
  const title = blockerTitle(locale, lab, test);
  return (
    <li>
      <strong>{words.students(students)}</strong>
      <span>
        {title} <small>{lab.title[locale]}</small>
      </span>
      {attemptId && (
        <LinkButton
          href={withQuery(base + getCopyPath(attemptId), { test, [anonymousParam]: "1" })}
          aria-label={`${words.openRun} · ${title}`}
        >
          {words.openRun}
        </LinkButton>
      )}
    </li>
  );
}

interface AnswersProps {
  page: ClassPage;
  book: Gradebook;
  since: number;
}

/** The hardest questions of the week's problem sets and exams, once their solutions are no secret. */
async function WrongAnswers({ page, book, since }: AnswersProps): Promise<ReactNode> {
  const { locale, scope } = page;
  const recent = book.assignments.filter(({ dueAt }) => Number(dueAt) >= since);
  const examIds = recent.flatMap((each) => examIdOf(each) ?? []);
  const sections = [];
  for (const examId of await listShownExams(scope.db, examIds, book.now)) {
    const exam = await getExamOverview(scope, examId);
    const entries = summarizeEntries(exam)
      .filter(({ kind, graded, fullMarks }) => kind === "question" && fullMarks < graded)
      .slice(0, mostQuestions);
    if (entries.length === 0 || !mayShowQuestions(exam)) continue;
    const { title } = recent.find((each) => examIdOf(each) === examId)!;
    sections.push(
      <section key={examId}>
        <h2>{messages[locale].week.answers(title[locale])}</h2>
        <EntryTable
          page={{ ...page, editable: false }}
          exam={exam}
          entries={entries}
          released={new Set()}
          problems={[]}
        />
      </section>,
    );
  }
  return sections;
}
