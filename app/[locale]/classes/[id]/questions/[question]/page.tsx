import { redirect } from "next/navigation";
import type { ReactNode } from "react";
import { loadOpenLabWork } from "@/lib/classes/reports/agenda";
import { getQuestion } from "@/lib/classes/reports/questions";
import { breakItPath, parseBreakItId } from "@/lib/contract/break-it";
import * as messages from "@/lib/i18n/messages/class-help";
import { findOfferedLab } from "@/lib/site/labs";
import { FilesView } from "@/lib/ui/progress/files-view";
import { CommentThread } from "../../../_parts/comments";
import { ClassFrame } from "../../../_parts/frame";
import {
  createTitleMetadata,
  hideIfForbidden,
  openClass,
  type PageProps,
} from "../../../_parts/open-page";
import { renderStudentCopy } from "../../../_parts/student-copy";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].copy.tab);

/** A question from a lab. The staff get its run in the workspace, and the student gets their lab. */
export default async function QuestionPage(
  props: PageProps<"id" | "question">,
): Promise<ReactNode> {
  const { question: id } = await props.params;
  const page = await openClass(props, `/questions/${id}`);
  const { locale, base } = page;
  const { student, comments, lab, files, test, seed } = await hideIfForbidden(
    getQuestion(page.scope, id),
  );
  const thread = <CommentThread page={page} thread={{ memberId: student.id, requestId: id }} />;

  if (page.staff) {
    const back = { href: `${base}/help`, label: messages[locale].copy.toQueue };
    const { text } = comments.findLast(({ isByStudent }) => isByStudent) ?? comments[0]!;
    const question = { text, thread };
    const copy = await renderStudentCopy(page, { student, back, question, lab, files, test, seed });
    if (copy) return copy;
  } else if (
    (await loadOpenLabWork(page.scope, page.viewer, [lab])).some(
      (each) => each.class.id === page.me.classId,
    )
  ) {
    const exercise = parseBreakItId(lab);
    const path = exercise ? breakItPath(exercise.lab) : `/labs/${lab}`;
    if (await findOfferedLab(exercise?.lab ?? lab, locale)) redirect(`/${locale}${path}#ask`);
  }

  return (
    <ClassFrame page={page} tab="help">
      <h2>
        {page.nameOf(student)} · {comments[0]!.title[locale]}
      </h2>
      {thread}
      <FilesView files={files} />
    </ClassFrame>
  );
}
