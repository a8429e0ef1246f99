import * as z from "zod";
import { didYouMean } from "../issues/suggest";

/** `- etcd` in a list is short for `- id: etcd`. */
export const expandId = <T>(item: T | string): T | { id: string } =>
  typeof item === "string" ? { id: item } : item;

/** An item of a list that may also be written as its id alone. */
export function idOr<S extends z.ZodType>(entry: S) {
  return z.preprocess(expandId, entry).meta({ type: ["object", "string"] });
}

/** A refinement: only an entry with a built-in id may omit `fields`, because it inherits them. */
export function requiredUnlessBuiltIn<Entry extends { id: string }>(
  kind: string,
  builtIn: readonly string[],
  fields: readonly (keyof Entry & string)[],
) {
  return (entry: Entry, context: z.RefinementCtx): void => {
    const missing = fields.filter((field) => entry[field] === undefined);
    if (missing.length === 0 || builtIn.includes(entry.id)) return;
    const hint = didYouMean(entry.id, builtIn) || `. The built-in ones are ${builtIn.join(", ")}`;
    context.addIssue({
      code: "custom",
      path: ["id"],
      message: `"${entry.id}" is not a built-in ${kind}, so it needs ${missing.join(", ")}${hint}`,
    });
  };
}
