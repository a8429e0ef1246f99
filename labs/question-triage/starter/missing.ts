import { cues } from "./cues";
import { items, type Item, type Section } from "./post";

/** Stage 2. Returns the items that no section provides, most important first. */
export function findMissing(sections: readonly Section[]): Item[] {
  throw new Error("not written yet: findMissing");
}
