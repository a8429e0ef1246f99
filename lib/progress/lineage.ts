/**
 * A version vector: for each writer, the server's time of its last save that a text builds on.
 * Revision numbers cannot tell that, because they repeat after a backup is restored.
 */
export type Lineage = Readonly<Record<string, number>>;

/** A lineage keeps only the newest writers. Each wiped computer adds one, and so does each generation. */
export const maxWriters = 100;

export function joinLineages(...lineages: readonly (Lineage | undefined)[]): Lineage {
  const oldestFirst = ([, a]: [string, number], [, b]: [string, number]): number => a - b;
  const saves = lineages.flatMap((lineage) => Object.entries(lineage ?? {})).sort(oldestFirst);
  return Object.fromEntries([...new Map(saves)].sort(oldestFirst).slice(-maxWriters));
}

/** Whether a text builds on every save of another, so that it can replace it without a question. */
export function buildsOn(lineage: Lineage, other: Lineage): boolean {
  const saves = new Map(Object.entries(lineage));
  const droppedUpTo = saves.size < maxWriters ? -1 : Math.min(...saves.values());
  return Object.entries(other).every(([writer, at]) => at <= (saves.get(writer) ?? droppedUpTo));
}

/** A writer's name may end with a generation, as in `name~2`. */
function partsOf(writer: string): [name: string, generation: number] {
  const [name = "", generation = 0] = writer.split("~");
  return [name, Number(generation)];
}

export function nextGeneration(writer: string): string {
  const [name, generation] = partsOf(writer);
  return `${name}~${generation + 1}`;
}

/** How many generations `writer` is ahead of `other`. Undefined if their names differ. */
export function generationsAhead(writer: string, other: string): number | undefined {
  const [[name, generation], [otherName, otherGeneration]] = [partsOf(writer), partsOf(other)];
  return name === otherName ? generation - otherGeneration : undefined;
}
