import * as z from "zod";
import { locales } from "@/lib/i18n/locales";
import { dialects } from "./dialects";
import { prose, sectionId, words } from "./text";

const isDay = (text: string): boolean =>
  /^\d{4}-\d{2}-\d{2}$/.test(text) && !Number.isNaN(Date.parse(text));

const day = z
  .union([z.date().transform((date) => date.toISOString().slice(0, 10)), z.string()])
  .pipe(z.string().refine(isDay, "must be a date, such as 2026-11-20"));

const sourceEntry = z.strictObject({
  title: prose.describe("Title of the article, file or specification."),
  author: prose
    .optional()
    .describe("Who wrote it. An entry with an author is credited under the lesson's title."),
  url: z
    .url({ protocol: /^https?$/ })
    .optional()
    .describe("Where it can be read."),
  note: prose.optional().describe("What was taken from it, or which version was read."),
});

/** The front matter of a built-in lesson. */
export const builtInFrontMatterSchema = z.strictObject({
  title: prose.describe("The title of the page. Without it, the first heading is the title."),
  summary: prose.describe(
    "One or two sentences: shown below the title, on the course map and in search results.",
  ),
  draft: z
    .boolean()
    .optional()
    .describe(
      "`true` makes the lesson a [draft](authoring-lessons.md#drafts), which only the preview has.",
    ),
  minutes: z
    .int()
    .min(1)
    .max(120)
    .optional()
    .describe("Replaces the reading time, which is computed from the text that is not folded."),
  updated: day.describe("The day on which the facts were last checked, as `2026-11-20`."),
  objectives: z
    .array(prose)
    .min(1)
    .max(8)
    .describe("What the reader can do afterwards; each begins with a verb."),
  keywords: z
    .record(sectionId, words)
    .optional()
    .describe(
      "For search: maps the id of a heading or fold to other words and error messages that should lead there, separated by commas.",
    ),
  sources: z
    .array(sourceEntry)
    .optional()
    .describe("The lesson's references, which are listed at its end."),
  source: z
    .enum(locales)
    .optional()
    .describe(
      "The language that was written first; `en` by default. Must be the same in every translation.",
    ),
  translated: z
    .record(sectionId, z.string().regex(/^[0-9a-f]{10}$/))
    .optional()
    .describe(
      "Only in translations. Maps each section's id to a hash of the original. `npm run stamp-translation` writes it.",
    ),
});

const { title, summary, updated, objectives } = builtInFrontMatterSchema.shape;

const optional = <S extends z.ZodType>(field: S): z.ZodOptional<S> =>
  field.optional().describe(field.description ?? "");

/** The lines between `---` at the head of a lesson. */
export const frontMatterSchema = builtInFrontMatterSchema.extend({
  title: optional(title),
  summary: optional(summary),
  updated: optional(updated),
  objectives: optional(z.array(prose).describe(objectives.description ?? "")),
  markdown: z
    .enum(dialects)
    .optional()
    .describe("The lesson's [dialect](authoring-lessons.md#dialects), in place of the course's."),
});

export type FrontMatter = z.output<typeof frontMatterSchema>;
