import type { Scope } from "../../model/access";
import type { FieldMapping, Fields } from "../../model/edits";

/**
 * The form of an action that edits something stored. The file of each form also has a function that
 * turns stored values into its fields, which the page and `load` both use.
 */
export interface EditForm<Input> extends FieldMapping<Input> {
  /** Reads the stored fields. It must check access, because a conflict shows their values. */
  load(scope: Scope, input: Input): Promise<Fields>;
}

/** Parses a field that the server has just made with `JSON.stringify`. */
export function parseField<Value>(fields: Fields, name: string): Value {
  // oxlint-disable-next-line no-restricted-properties -- A field is not a column of the database.
  return JSON.parse(fields[name]!) as Value;
}

/** Shows a wall-clock time such as `2027-03-01T23:59`. */
export const formatTime = (time = ""): string => time.replace("T", " ");

/** Adds the section to a label, unless it is the whole class. */
export const labelSection = (label: string, section: string): string =>
  section === "" ? label : `${label} · ${section}`;

/** An opening and a closing time depend on each other, so they are one field. */
export function joinWindow({ opens, closes }: { opens: string; closes: string }): string {
  return opens === "" && closes === "" ? "" : `${opens}/${closes}`;
}

export function splitWindow(field = ""): { opens: string; closes: string } {
  const [opens = "", closes = ""] = field.split("/");
  return { opens, closes };
}

export function formatWindow(field: string | undefined): string {
  const { opens, closes } = splitWindow(field);
  return [opens, closes].filter(Boolean).map(formatTime).join(" – ");
}
