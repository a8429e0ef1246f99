import type * as z from "zod";
import { errorAt, type ContentIssue } from "../check/issue";
import { glossarySchema } from "../schema/glossary";
import { parseYaml } from "../files/yaml";

export const glossaryFile = "content/glossary.yaml";
export type Glossary = z.output<typeof glossarySchema>;

export function parseGlossary(source: string): {
  value?: Glossary;
  issues: readonly ContentIssue[];
  lineOf: (term: number) => number;
} {
  const parsed = parseYaml(glossarySchema, source, { file: glossaryFile });
  const lineOf = (term: number) => parsed.lineOf(["terms", term, "id"]);
  if (!parsed.value) return { issues: parsed.issues, lineOf };
  const seen = new Set<string>();
  const issues = parsed.value.terms.flatMap((term, index) => {
    if (!seen.has(term.id)) return seen.add(term.id) && [];
    return [
      errorAt(
        "id-duplicate",
        glossaryFile,
        lineOf(index),
        `a second term with the id "${term.id}"`,
      ),
    ];
  });
  return issues.length > 0 ? { issues, lineOf } : { value: parsed.value, issues, lineOf };
}
