/** The configurations under which journey.ts runs. Together they have every possible pair of values, as table.test.ts proves. */
import { referencePolicies } from "@/lib/config/references";
import type { Locale } from "@/lib/i18n/locales";

export const dimensions = {
  form: ["server", "export"],
  signIn: ["optional", "required"],
  references: referencePolicies,
  visitor: ["guest", "member"],
  /** `https` is behind nginx. `http` uses a name other than localhost, so it is no secure context. */
  scheme: ["http", "https"],
  database: ["sqlite", "postgresql"],
  languages: ["one", "two"],
  course: ["built-in", "remix"],
} as const;

export type Dimension = keyof typeof dimensions;
export type Values = { readonly [Name in Dimension]: (typeof dimensions)[Name][number] };

export interface Configuration extends Omit<Values, "database"> {
  /** An export has none. */
  readonly database?: Values["database"];
  /** The visitor's language. A course with one language has only this one. */
  readonly locale: Locale;
}

type Row = readonly [
  Values["form"],
  Values["signIn"],
  Values["references"],
  Values["visitor"],
  Values["scheme"],
  Configuration["database"],
  Values["languages"],
  Values["course"],
  Locale,
];

// prettier-ignore
const rows: readonly Row[] = [
  ["server", "required", "after-pass", "member", "https", "sqlite",     "two", "built-in", "en"],
  ["server", "optional", "always",     "guest",  "http",  "sqlite",     "two", "built-in", "zh"],
  ["server", "optional", "after-pass", "guest",  "http",  "postgresql", "two", "built-in", "en"],
  ["server", "required", "always",     "member", "https", "postgresql", "one", "built-in", "en"],
  ["server", "required", "never",      "member", "http",  "postgresql", "two", "remix",    "zh"],
  ["server", "optional", "never",      "member", "http",  "sqlite",     "one", "remix",    "zh"],
  ["export", "optional", "after-pass", "guest",  "http",  undefined,    "one", "remix",    "zh"],
  ["export", "optional", "always",     "guest",  "https", undefined,    "two", "remix",    "zh"],
  ["export", "optional", "never",      "guest",  "https", undefined,    "one", "built-in", "en"],
];

export const configurations: readonly Configuration[] = rows.map(
  ([form, signIn, references, visitor, scheme, database, languages, course, locale]) => ({
    form,
    signIn,
    references,
    visitor,
    scheme,
    languages,
    course,
    locale,
    ...(database && { database }),
  }),
);

/**
 * Whether the checkout's own build cannot serve it, so that a course or an export is built first.
 */
export const needsBuild = ({ form, course, languages }: Configuration): boolean =>
  form === "export" || course === "remix" || languages === "one";

/** The export command prints these. site.ts expects them of every export that it makes. */
export const exportSays = {
  signIn: "REQUIRE_SIGN_IN does not apply to static files",
  accounts: "have no accounts or verified passes",
  database: "Static files use no database",
} as const;

/** The pairs that cannot be had, each with how the product refuses or explains it. */
export const impossiblePairs: readonly (readonly [Partial<Values>, string])[] = [
  [
    { signIn: "required", visitor: "guest" },
    "A guest is sent to the sign-in page. Every journey on a private site starts there.",
  ],
  [{ form: "export", signIn: "required" }, `The command warns: ${exportSays.signIn}.`],
  [{ form: "export", visitor: "member" }, `The command says that they ${exportSays.accounts}.`],
  [{ form: "export", database: "sqlite" }, `The command says: ${exportSays.database}.`],
  [{ form: "export", database: "postgresql" }, `The command says: ${exportSays.database}.`],
];
