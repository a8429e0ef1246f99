import * as z from "zod";
import { id, text } from "./text";

/** content/glossary.yaml */
export const glossarySchema = z.strictObject({
  terms: z
    .array(
      z.strictObject({
        id: id.describe('Stable id, used by `<Term id="…">`.'),
        term: text.describe("The term as it is written in each language."),
        definition: text.describe("One or two sentences, plain text."),
        explainedIn: z
          .string()
          .regex(/^[a-z0-9-]+(#[^\s#]+)?$/, "must be a lesson's id, or lesson-id#heading-id")
          .optional()
          .describe(
            "The section that the glossary page links to, as `lesson-id#heading-id`. The default is its `<Term>` in the lesson that mentions it most.",
          ),
      }),
    )
    .describe("Entries, by id in alphabetical order."),
});

export const glossaryFile = "content/glossary.yaml";

export type Glossary = z.output<typeof glossarySchema>;
