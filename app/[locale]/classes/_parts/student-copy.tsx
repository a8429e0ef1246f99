import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { type CopiedCode, renderLabCopy } from "@/app/[locale]/labs/[lab]/copy/lab-copy";
import type { Member } from "@/lib/classes/model/access";
import { listNotes } from "@/lib/classes/reports/notes";
import { findMemberBug } from "@/lib/classes/work/break-it";
import { parseBreakItId } from "@/lib/contract/break-it";
import * as messages from "@/lib/i18n/messages/class-help";
import { Link } from "@/lib/ui/primitives/link";
import { type ClassPage, hideIfForbidden } from "./open-page";

/** The query parameter that leaves out everything that names the student. */
export const anonymousParam = "anonymous";

interface Props extends CopiedCode {
  readonly student: Member;
  readonly back: { readonly href: string; readonly label: string };
  /** The student's question, and its thread. */
  readonly question?: { readonly text: string; readonly thread: ReactNode };
}

/** For the staff: the workspace with a copy of a student's code. Undefined if the course lacks its lab. */
export async function renderStudentCopy(
  page: ClassPage,
  { student, back, question, ...code }: Props,
): Promise<ReactNode> {
  const { locale, scope, base } = page;
  if (!page.staff) notFound();
  const words = messages[locale].copy;
  const isAnonymous = !question && anonymousParam in page.query;
  const link = isAnonymous ? { href: `${base}/help/week`, label: words.toWeek } : back;
  const exercise = parseBreakItId(code.lab);
  const notes = await hideIfForbidden(listNotes(scope));
  return renderLabCopy(page.viewer, locale, {
    ...code,
    bug: exercise && (await findMemberBug(scope, student.id, exercise.lab)),
    notes: notes
      .filter(({ lab, isOutdated }) => lab === code.lab && !isOutdated)
      .map(({ id, text, test, fingerprint }) => ({ id, text, test, fingerprint })),
    noteUrl: page.me.class.archivedAt ? undefined : page.action("add-note").url,
    question,
    intro: (
      <>
        <Link href={link.href}>{link.label}</Link>
        <span>
          {isAnonymous ? words.anonymous : words.of(page.nameOf(student))} {words.notSaved}
        </span>
      </>
    ),
  });
}
