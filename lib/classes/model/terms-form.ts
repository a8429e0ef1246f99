/**
 * An assignment's terms are the settings that an instructor decides, such as its due date. This
 * file derives the schema and the types of the form that edits them from the table in ./terms.ts.
 */
import * as z from "zod";
import type { ItemKind } from "./item";
import { termDeclarations, type Terms } from "./terms";

type Table = typeof termDeclarations;

/** The names of the terms that have a field in the form: `"opensAt" | "dueAt" | …`. */
export type FormTerm = keyof {
  [Name in keyof Table as Table[Name]["form"] extends null ? never : Name]: unknown;
};

export const formTerms = Object.entries(termDeclarations).flatMap(([name, { form }]) =>
  form === null ? [] : (name as FormTerm),
);

/** The stored values of those terms. Code that creates an assignment must give each one. */
export type FormValues = Pick<Terms, FormTerm>;

/** Each field's schema under the field's name: `{ opens: ZodString, due: ZodString, … }`. */
type FieldSchemas = { [Form in Table[FormTerm]["form"] as Form["field"]]: Form["schema"] };

const fieldSchemas = Object.values(termDeclarations).flatMap(({ form }) =>
  form === null ? [] : [[form.field, form.schema]],
);

/** The terms as a request has them. Times are on the wall clock of the class's zone. */
export const termsSchema = z.object(Object.fromEntries(fieldSchemas) as FieldSchemas);
export type TermsInput = z.infer<typeof termsSchema>;

/**
 * The fields as a page sends them. The page must list every field, with undefined for those that it
 * does not send, so that the compiler notices a forgotten one.
 */
export type TermsFields = Record<keyof FieldSchemas, string | undefined>;

/** The kinds of item to which a term applies. */
export function kindsWithTerm(name: FormTerm): readonly ItemKind[] {
  return termDeclarations[name].form.kinds;
}
