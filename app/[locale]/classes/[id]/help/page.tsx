import type { ReactNode } from "react";
import { listOverdueStudents } from "@/lib/classes/reports/help";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { BlockingTests } from "./blocking-tests";
import { Notes } from "./notes";
import { Overdue } from "./overdue";
import { Queue } from "./queue";

export const generateMetadata = createTitleMetadata((t) => t.nav.help);

export default async function HelpPage(props: PageProps<"id">): Promise<ReactNode> {
  const page = await openClass(props, "/help");
  const book = await hideIfForbidden(getGradebook(page.scope));
  return (
    <ClassFrame page={page} tab="help">
      <Queue page={page} book={book} />
      <BlockingTests page={page} book={book} />
      <Notes page={page} assignments={book.assignments} />
      <Overdue page={page} students={listOverdueStudents(book)} />
    </ClassFrame>
  );
}
