import type { ReactNode } from "react";
import { listStudentsInNeed } from "@/lib/classes/reports/students-in-need";
import { listUnansweredComments } from "@/lib/classes/reports/threads";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import * as insights from "@/lib/i18n/messages/class-insights";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { BlockingTests } from "./blocking-tests";
import styles from "./help.module.css";
import { StudentsInNeed } from "./students";
import { Unanswered } from "./unanswered";

export const generateMetadata = createTitleMetadata((t) => t.nav.help);

/** The page opens on the tests that block the class. The lists of students are below them. */
export default async function HelpPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/help");
  const { help } = insights[page.locale];
  const book = await hideIfForbidden(getGradebook(page.scope));
  const comments = await listUnansweredComments(page.scope);
  const students = listStudentsInNeed(book);
  const lists = [
    { id: "unanswered", title: help.unanswered, count: comments.length },
    { id: "students", title: help.inNeed, count: students.length },
  ].filter(({ count }) => count > 0);
  return (
    <ClassFrame page={page} tab="help">
      {lists.length > 0 && (
        <nav aria-label={help.lists} className={styles.lists}>
          {lists.map(({ id, title, count }) => (
            <a key={id} href={`#${id}`}>
              {title} <strong>{count}</strong>
            </a>
          ))}
        </nav>
      )}
      <BlockingTests page={page} book={book} />
      {comments.length > 0 && <Unanswered page={page} comments={comments} />}
      <StudentsInNeed page={page} students={students} now={book.now} />
    </ClassFrame>
  );
}
