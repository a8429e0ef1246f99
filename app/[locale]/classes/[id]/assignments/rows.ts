/** Decides which assignments share a row of the list. */
import { groups } from "d3-array";
import type { Assignment } from "@/lib/classes/model/assignments";
import { examIdOf } from "@/lib/classes/model/kinds";

/** A row shows and edits one set of rules, so a section that has other rules gets its own. */
function keyOf(assignment: Assignment): string {
  const { item, points, latePenalty, partialCredit, withholdReference, stages } = assignment;
  const rules = [item, points, latePenalty, partialCredit, withholdReference, stages];
  return examIdOf(assignment) ?? JSON.stringify(rules);
}

/** The rows keep the order of their first assignments. Within a row, sections are in order of name. */
export function groupIntoRows(assignments: readonly Assignment[]): Assignment[][] {
  return groups(assignments, keyOf).map(([, row]) =>
    row.sort((a, b) => a.section.localeCompare(b.section, "en", { numeric: true })),
  );
}
