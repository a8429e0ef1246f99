import type { ReactNode } from "react";
import { listOverdueStudents, listStuckStudents } from "@/lib/classes/reports/help";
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
import { OverdueStudents, StuckStudents } from "./students";
import { Unanswered } from "./unanswered";

export const generateMetadata = createTitleMetadata((t) => t.nav.help);

/** The page opens on the tests that block the class. The lists of students are below them. */
export default async function HelpPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/help");
  const { help } = insights[page.locale];
  const book = await hideIfForbidden(getGradebook(page.scope));
  const lists = {
    unanswered: await listUnansweredComments(page.scope),
    stuck: listStuckStudents(book),
    overdue: listOverdueStudents(book),
  };
  return (
    <ClassFrame page={page} tab="help">
      <nav aria-label={help.lists} className={styles.lists}>
        {(["unanswered", "stuck", "overdue"] as const).map((id) => (
          <a key={id} href={`#${id}`}>
            {help[id]} <strong>{lists[id].length}</strong>
          </a>
        ))}
      </nav>
      <BlockingTests page={page} book={book} />
      <Unanswered page={page} comments={lists.unanswered} />
      <StuckStudents page={page} students={lists.stuck} now={book.now} />
      <OverdueStudents page={page} students={lists.overdue} />
    </ClassFrame>
  );
}
