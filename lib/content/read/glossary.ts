import * as z from "zod";
import { errorAt, type ContentIssue } from "../issues/issue";
import { glossarySchema, glossaryFile, type Glossary } from "../schema/glossary";
import { parseYaml } from "../files/yaml";
import { checkYamlFormulas } from "../check/not-typeset";

export interface ParsedGlossary {
  /** The valid terms. An error in one term does not keep the others from being used and checked. */
  readonly value: Glossary;
  /** These include the ids of invalid terms, so that their uses in lessons are not reported too. */
  readonly ids: ReadonlySet<string>;
  readonly issues: readonly ContentIssue[];
  /** The line of each term of `value`. */
  readonly lines: readonly number[];
}

const validTermsSchema = z.object({
  terms: z.array(glossarySchema.shape.terms.element.optional().catch(undefined)),
});
/** Finds ids even if the file is not valid YAML. */
const idField = /^[\s{-]*id: *["']?([\w-]+)/gm;

export function parseGlossary(source: string): ParsedGlossary {
  const place = { file: glossaryFile };
  const parsed = parseYaml(glossarySchema, source, place);
  const entries = (parsed.value ?? parseYaml(validTermsSchema, source, place).value)?.terms ?? [];
  const issues = [
    ...parsed.issues,
    ...checkYamlFormulas(parsed.value, glossaryFile, parsed.lineOf),
  ];
  const terms: Glossary["terms"] = [];
  const lines: number[] = [];
  const ids = new Set<string>();
  for (const [index, term] of entries.entries()) {
    if (term === undefined) continue;
    const line = parsed.lineOf(["terms", index, "id"]);
    if (ids.has(term.id)) {
      const message = `duplicate term id "${term.id}"`;
      issues.push(errorAt("id-duplicate", glossaryFile, line, message));
      continue;
    }
    ids.add(term.id);
    terms.push(term);
    lines.push(line);
  }
  if (!parsed.value) for (const [, id = ""] of source.matchAll(idField)) ids.add(id);
  return { value: { terms }, ids, issues, lines };
}
