import { isSeq, stringify } from "yaml";
import { formatIssue, hasErrors } from "@/lib/content/issues/issue";
import { normalizeSpaces } from "@/lib/content/files/decode";
import { memoizeLast } from "@/lib/content/files/reuse";
import { parseYaml } from "@/lib/content/files/yaml";
import { parseGlossary } from "@/lib/content/read/glossary";
import { glossaryFile, type Glossary, glossarySchema } from "@/lib/content/schema/glossary";
import { editableYaml } from "@/lib/yaml/document";
import { CourseError } from "./course-entry";

const termsIn = (text: string) =>
  (parseYaml(glossarySchema, text, { file: glossaryFile }).written as Glossary | null)?.terms ?? [];

/** The preview combines the glossaries after every edit, and reading and writing YAML is slow. */
const builtInTermsIn = memoizeLast(termsIn);
const yamlOfJson = memoizeLast((json) => stringify(JSON.parse(json)));
const yamlOf = (value: object) => yamlOfJson(JSON.stringify(value));

/**
 * A course's terms with the built-in ones that it does not replace.
 * @param hasSection whether the course has the section that a built-in term links to
 * @throws CourseError if the course's glossary is not a list of terms
 */
export function combineGlossaries(
  builtIn: string,
  own: string | undefined,
  hasSection: (section: string) => boolean,
): string {
  const parsed = own === undefined ? undefined : parseGlossary(own);
  const added = builtInTermsIn(builtIn)
    .filter(({ id }) => !parsed?.ids.has(id))
    .map(({ explainedIn, ...term }) =>
      explainedIn && hasSection(explainedIn) ? { ...term, explainedIn } : term,
    );
  if (own === undefined) return yamlOf({ terms: added });
  const text = normalizeSpaces(own);
  const list = editableYaml(text).get("terms");
  if (!isSeq(list) || list.flow || !list.range || !parsed?.ids.size) {
    if (parsed && hasErrors(parsed.issues))
      throw new CourseError(parsed.issues.map(formatIssue).join("\n"));
    return yamlOf({ terms: [...termsIn(text), ...added] });
  }
  // The author's terms stay on their lines, so that the check's messages point into their file.
  const [start] = list.range;
  const end = hasErrors(parsed.issues) ? text.length : list.range[2];
  const indent = " ".repeat(start - text.lastIndexOf("\n", start) - 1);
  const lines = added.length > 0 ? yamlOf(added).replace(/^(?=.)/gm, indent) : "";
  return `${text.slice(0, end)}\n${lines}${text.slice(end)}`;
}
