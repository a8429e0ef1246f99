import { parse, stringify } from "yaml";
import { formatIssue } from "@/lib/content/check/issue";
import { parseGlossary, type Glossary } from "@/lib/content/read/glossary";
import { CourseRefused } from "../new/course-entry";

const termsIn = (text: string) => (parse(text) as Glossary | null)?.terms ?? [];

/**
 * A course's terms with the built-in ones that it does not replace.
 * @param hasSection whether the course has the section that a built-in term links to
 * @throws CourseRefused if the course's glossary is not a list of terms
 */
export function combineGlossaries(
  builtIn: string,
  own: string | undefined,
  hasSection: (section: string) => boolean,
): string {
  const parsed = own === undefined ? undefined : parseGlossary(own);
  const added = termsIn(builtIn)
    .filter(({ id }) => !parsed?.ids.has(id))
    .map(({ explainedIn, ...term }) =>
      explainedIn && hasSection(explainedIn) ? { ...term, explainedIn } : term,
    );
  if (own === undefined || !parsed?.issues.length)
    return stringify({ terms: [...added, ...termsIn(own ?? "")] });
  // The author's lines stay where they are, so the check reports these errors together with all others.
  const indent = /^( *)- /m.exec(own)?.[1];
  if (indent === undefined || parsed.ids.size === 0)
    throw new CourseRefused(parsed.issues.map(formatIssue).join("\n"));
  return `${own}\n${stringify(added).replace(/^(?=.)/gm, indent)}`;
}
