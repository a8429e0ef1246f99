import { fill } from "./fill";

/** A message about a number of things, in one form or in several. */
export type Plural =
  string | { readonly zero?: string; readonly one?: string; readonly other: string };

/** Chooses the form for `count`, and replaces its `{count}`. */
export function fillCount(message: Plural, count: number): string {
  const forms = typeof message === "string" ? { other: message } : message;
  const form = [forms.zero, forms.one][count] ?? forms.other;
  return fill(form, { count: count.toLocaleString("en") });
}
