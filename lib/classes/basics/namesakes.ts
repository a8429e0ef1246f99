/** Gives the members of a class names that the staff can tell apart. */
import { group, rollup } from "d3-array";
import { nameKey, type Person } from "./person";

export interface Named {
  readonly id: string;
  readonly name: string;
}

/** Returns a member's name. If somebody else has it too, a detail follows: "李娜 (2027003)". */
export type Namer = (member: Named) => string;

type Member = Person & Named;

/** The details that can tell namesakes apart, in order of preference. */
const detailFields = ["studentNumber", "email", "section"] as const;

/**
 * Takes members who have the same name, and finds for each the first detail that none of the others
 * has. A member without such a detail gets a number, such as "#2".
 */
function findDetails(namesakes: readonly Member[]): Map<string, string> {
  const details = new Map<string, string>();
  for (const field of detailFields) {
    const counts = rollup(
      namesakes,
      (same) => same.length,
      (member) => member[field],
    );
    for (const member of namesakes) {
      const value = member[field];
      const isUnique = value !== "" && counts.get(value) === 1;
      if (isUnique && !details.has(member.id)) details.set(member.id, value);
    }
  }
  // Ids sort by creation, so a new namesake does not change the others' numbers.
  const ids = namesakes.map(({ id }) => id).sort();
  return new Map(ids.map((id, index) => [id, details.get(id) ?? `#${index + 1}`]));
}

export function createNamer(members: readonly Member[]): Namer {
  const byName = group(members, ({ name }) => nameKey(name));
  const groups = [...byName.values()].filter((same) => same.length > 1);
  const details = new Map(groups.flatMap((namesakes) => [...findDetails(namesakes)]));
  return ({ id, name }) => (details.has(id) ? `${name} (${details.get(id)})` : name);
}
