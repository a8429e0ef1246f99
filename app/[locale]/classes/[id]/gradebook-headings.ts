/** The texts above the gradebook's columns. */
import { findLabOf, listStageNumbers } from "@/lib/classes/model/catalog";
import type { Assignment } from "@/lib/classes/model/assignments";
import { findSelectedIds } from "@/lib/classes/model/item";
import type { TableColumn } from "@/lib/classes/reports/table-columns";
import * as tracks from "@/lib/i18n/messages/tracks";
import type { ClassPage } from "../_parts/open-page";

type Page = Pick<ClassPage, "locale" | "time"> & { scope: Pick<ClassPage["scope"], "catalog"> };

export interface ColumnHeading {
  readonly title: string;
  /** The stages and the sections, where the column needs them. */
  readonly details: readonly string[];
}

/** Divides an assignment's name into the lab's title and the stages' numbers. */
export function splitTitle({ locale, scope }: Page, assignment: Assignment): ColumnHeading {
  const lab = findLabOf(scope.catalog, assignment);
  const numbers = lab ? listStageNumbers(lab, findSelectedIds(assignment.item) ?? []) : [];
  if (!lab || numbers.length === 0) return { title: assignment.title[locale], details: [] };
  return { title: lab.title[locale], details: [tracks[locale].stages(numbers)] };
}

export function listHeadings(page: Page, columns: readonly TableColumn[]): ColumnHeading[] {
  const headings = columns.map(({ assignment, parts }) => {
    const { title, details } = splitTitle(page, assignment);
    const ofItem = columns.filter((other) => other.assignment.item === assignment.item);
    // A column that sections share names them only if another column has the same work.
    const isShared = parts.length > 1 && ofItem.length === 1;
    if (isShared || assignment.section === "") return { title, details };
    const sections = parts.map((part) => part.assignment.section).sort();
    return { title, details: [...details, `[${sections.join(", ")}]`] };
  });
  // Several exams can have one title.
  const keys = headings.map((heading) => JSON.stringify(heading));
  return headings.map(({ title, details }, index) => {
    const isRepeated = keys.indexOf(keys[index]!) !== keys.lastIndexOf(keys[index]!);
    const due = page.time(columns[index]!.assignment.dueAt);
    return { title, details: isRepeated ? [...details, due] : details };
  });
}
