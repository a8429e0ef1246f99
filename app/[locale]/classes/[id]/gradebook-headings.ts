/** The texts above the gradebook's columns. */
import { findLabOf, listStageNumbers } from "@/lib/classes/model/catalog";
import type { Assignment } from "@/lib/classes/model/assignments";
import type { TableColumn } from "@/lib/classes/reports/table-columns";
import * as tracks from "@/lib/i18n/messages/tracks";
import type { ClassPage } from "../_parts/open-page";

type Page = Pick<ClassPage, "locale" | "time"> & { scope: Pick<ClassPage["scope"], "catalog"> };

export interface ColumnHeading {
  readonly title: string;
  /** The stages and the section, where the assignment has them. */
  readonly details: readonly string[];
}

function listSelectedStages(assignment: Assignment): readonly string[] {
  if (assignment.kind === "stage") return [assignment.stage];
  return assignment.kind === "lab" ? (assignment.selectedStages ?? []) : [];
}

/** Divides an assignment's name into the lab's title and the stages' numbers. */
export function splitTitle({ locale, scope }: Page, assignment: Assignment): ColumnHeading {
  const lab = findLabOf(scope.catalog, assignment);
  const numbers = lab ? listStageNumbers(lab, listSelectedStages(assignment)) : [];
  if (!lab || numbers.length === 0) return { title: assignment.title[locale], details: [] };
  return { title: lab.title[locale], details: [tracks[locale].stages(numbers)] };
}

export function listHeadings(page: Page, columns: readonly TableColumn[]): ColumnHeading[] {
  const headings = columns.map(({ assignment, indexes }) => {
    const { title, details } = splitTitle(page, assignment);
    const isForOneSection = assignment.section !== "" && indexes.length === 1;
    return { title, details: isForOneSection ? [...details, `[${assignment.section}]`] : details };
  });
  // Several exams can have one title.
  const keys = headings.map((heading) => JSON.stringify(heading));
  return headings.map(({ title, details }, index) => {
    const isRepeated = keys.indexOf(keys[index]!) !== keys.lastIndexOf(keys[index]!);
    const due = page.time(columns[index]!.assignment.dueAt);
    return { title, details: isRepeated ? [...details, due] : details };
  });
}
