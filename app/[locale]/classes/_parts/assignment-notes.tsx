import type { ReactNode } from "react";
import type { Assignment } from "@/lib/classes/model/assignments";
import { loadNotesOn } from "@/lib/classes/reports/notes";
import { isOpen } from "@/lib/classes/scoring/result";
import type { ClassPage } from "./open-page";
import { StaffNotes } from "./staff-note";

interface Props {
  readonly page: ClassPage;
  /** One student's. */
  readonly assignments: readonly Assignment[];
}

/** For a student: the staff's notes on those of their assignments that have opened. */
export async function AssignmentNotes({ page, assignments }: Props): Promise<ReactNode> {
  const { scope, locale, me } = page;
  if (page.staff) return null;
  const open = assignments.filter((assignment) => isOpen(assignment, Date.now()));
  const work = open.map((assignment) => ({ assignment, class: me.class }));
  const notes = (await loadNotesOn(scope, scope.viewer, work)).flatMap(({ id, text, item }) => {
    const assignment = open.find((each) => each.item === item);
    return assignment ? { id, text, title: assignment.title[locale] } : [];
  });
  return <StaffNotes locale={locale} notes={notes} />;
}
