import { cues } from "./cues";
import { items, type Item, type Section } from "./post";

/** Stage 2. Returns the items that no section provides, most important first. */
export function findMissing(sections: readonly Section[]): Item[] {
  return items.filter((item) => !sections.some((section) => provides(section, item)));
}

function provides({ heading, prose, code }: Section, item: Item): boolean {
  const cue = cues[item];
  if (cue.heading?.test(heading)) return true;
  const lines = cue.inCode ? [...prose, ...code] : prose;
  if (lines.some((line) => cue.line.test(line))) return true;
  // A bare number counts as a version if the section's heading says what it is.
  return item === "version" && lines.some((line) => cue.line.test(`${heading} ${line}`));
}
