/**
 * The rule for every form that edits something stored: a save changes only the fields that were
 * edited, and asks first if somebody else has changed one of those.
 */
import { group } from "d3-array";
import * as z from "zod";
import type { Text } from "@/lib/contract/text";
import { digestText } from "@/lib/contract/text-digest";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-forms";
import { Problem } from "@/lib/i18n/problem";

/**
 * A form's values as texts, by name. A missing field is empty. A name such as `times A` is a part
 * of the field `times`. If anybody changes that field itself, which lists the parts, they no longer
 * match one by one, and all count as one value.
 */
export type Fields = Readonly<Record<string, string>>;

const fieldsSchema = z.record(z.string(), z.string());

const editSchema = z.object({
  /** The stored values that the page shows. A field that differs from them was edited. */
  shown: fieldsSchema,
  /** The stored values when the editing began. They are older than `shown` in a restored draft. */
  base: fieldsSchema,
  /** The answer to a {@link Conflict}. It applies only while the conflict is the same. */
  decision: z.object({ conflictId: z.string(), keep: z.enum(["mine", "theirs"]) }).optional(),
  /** The form's earlier requests that got no answer, and may have been saved. */
  unanswered: z.array(z.unknown()).max(10).optional(),
});

/** A form sends this as `edit`. A request without it, as from a script, replaces all values. */
export type Edit = z.infer<typeof editSchema>;

export function readEdit(body: unknown): Edit | undefined {
  return z.object({ edit: editSchema.optional() }).parse(body).edit;
}

/** The fields that were edited here and also changed by somebody else. */
export interface Conflict {
  readonly id: string;
  /** Each field's label with its stored value. */
  readonly theirs: readonly Text[];
}

/** Converts between a request and the fields of its form. */
export interface FieldMapping<Input> {
  read(input: Input, shown: Fields): Fields;
  /** Returns the request that stores these fields. */
  write(input: Input, fields: Fields): Input;
  describe(name: string, stored: Fields, locale: Locale): readonly [label: string, value?: string];
}

/** Splits a name such as `due A` into `due` and `A`. */
export function splitName(name: string): [field: string, part: string] {
  const [field = "", ...words] = name.split(" ");
  return [field, words.join(" ")];
}

/** Applies a request's values to the fields that its form has. The others are only defaults. */
export function fillShown(shown: Fields, values: Readonly<Record<string, unknown>>): Fields {
  const entries = Object.entries(shown).map(([name, text]) => [name, String(values[name] ?? text)]);
  return Object.fromEntries(entries) as Fields;
}

function areSame(names: readonly string[], a: Fields, b: Fields): boolean {
  return names.every((name) => (a[name] ?? "") === (b[name] ?? ""));
}

/** Groups the names of the fields that count as one value. */
function groupNames(stored: Fields, ...others: Fields[]): Map<string, string[]> {
  const names = new Set([stored, ...others].flatMap((fields) => Object.keys(fields)));
  return group(names, (name) => {
    const [field] = splitName(name);
    return others.every((other) => areSame([field], stored, other)) ? name : field;
  });
}

function describeField<Input>(mapping: FieldMapping<Input>, name: string, stored: Fields): Text {
  function describeIn(locale: Locale): string {
    const [label, value] = mapping.describe(name, stored, locale);
    return messages[locale].conflict.value(label, value);
  }
  return { en: describeIn("en"), zh: describeIn("zh") };
}

/**
 * A save can arrive although its answer is lost. The values that it has stored are the user's own,
 * so they count as shown.
 */
export function includeOwnSaves<Input>(
  mapping: FieldMapping<Input>,
  edit: Edit,
  unanswered: readonly Input[],
  stored: Fields,
): Edit {
  const saved = unanswered.flatMap((input) => {
    const sent = mapping.read(input, edit.shown);
    const names = Object.keys({ ...edit.shown, ...sent });
    return names.filter(
      (name) => !areSame([name], sent, edit.shown) && areSame([name], sent, stored),
    );
  });
  const own = Object.fromEntries(saved.map((name) => [name, stored[name] ?? ""]));
  return { ...edit, shown: { ...edit.shown, ...own }, base: { ...edit.base, ...own } };
}

/**
 * Returns the request with the stored values in place of those that were not edited, or undefined
 * if there is nothing to change. It throws `edit-conflict` if the user must decide first. The
 * caller must read `stored` and write the result in one transaction.
 */
export function mergeEdit<Input>(
  mapping: FieldMapping<Input>,
  input: Input,
  { shown, base, decision }: Edit,
  stored: Fields,
): Input | undefined {
  const sent = mapping.read(input, shown);
  const edited = [...groupNames(stored, shown, base, sent)].filter(
    ([, names]) => !areSame(names, sent, shown) && !areSame(names, sent, stored),
  );
  const contested = edited.filter(([, names]) => !areSame(names, base, stored));

  if (contested.length > 0) {
    const values = contested.flatMap(([, names]) => names.map((name) => [name, stored[name]]));
    const id = digestText(JSON.stringify(values));
    if (decision?.conflictId !== id) {
      const theirs = contested.map(([name]) => describeField(mapping, name, stored));
      throw new Problem("edit-conflict", { conflict: { id, theirs } satisfies Conflict });
    }
  }

  const accepted = edited.filter((each) => decision?.keep === "mine" || !contested.includes(each));
  if (accepted.length === 0) return undefined;
  const changes = accepted.flatMap(([, names]) => names.map((name) => [name, sent[name] ?? ""]));
  return mapping.write(input, { ...stored, ...(Object.fromEntries(changes) as Fields) });
}
