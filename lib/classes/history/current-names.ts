import type { Text } from "@/lib/contract/text";
import type { Assignment } from "../model/assignments";
import { nameAssignment } from "./entries";

/**
 * An entry of the history stores the names of assignments. This returns a function that replaces the
 * name under which work was assigned with the one that the other pages show today.
 */
export function createRenamer(assignments: readonly Assignment[]): (stored: Text) => Text {
  const names = new Map<string, Text>();
  for (const assignment of assignments) {
    const asAssigned = nameAssignment({ ...assignment, title: assignment.columnTitle });
    names.set(asAssigned.en, nameAssignment(assignment));
  }
  return (stored) => names.get(stored.en) ?? stored;
}
