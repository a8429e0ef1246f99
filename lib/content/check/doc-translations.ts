import { hashText } from "../document/outline";
import type { Section } from "../model/document";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";

/** The pages of the manual that also exist in Chinese. */
export const translatedDocs: Readonly<Record<string, string>> = {
  "README.md": "README.zh.md",
  "docs/authoring-quick-start.md": "docs/authoring-quick-start.zh.md",
  "docs/authoring-faults.md": "docs/authoring-faults.zh.md",
  "docs/authoring-missions.md": "docs/authoring-missions.zh.md",
  "docs/own-course.md": "docs/own-course.zh.md",
  "docs/teaching.md": "docs/teaching.zh.md",
  "docs/questions.md": "docs/questions.zh.md",
  "docs/gradebook.md": "docs/gradebook.zh.md",
  "docs/exams.md": "docs/exams.zh.md",
  "docs/assessment.md": "docs/assessment.zh.md",
  "docs/self-hosting.md": "docs/self-hosting.zh.md",
  "docs/operations.md": "docs/operations.zh.md",
};

/** GitHub shows front matter as a table, so a page keeps its stamps in a comment at its end. */
const stampComment = /\n*<!-- translated: (.*) -->\n*$/;

function sectionsOf(markdown: string): Section[] {
  const lines = markdown.replace(stampComment, "").split(/\r?\n/);
  let inCode = false;
  const starts = lines.flatMap((line, index) => {
    if (line.startsWith("```")) inCode = !inCode;
    return !inCode && /^#+ /.test(line) ? [index] : [];
  });
  return starts.map((start, index) => ({
    id: lines[start]!.toLowerCase()
      .replace(/^#+ |[^\w -]/g, "")
      .trim()
      .replace(/ +/g, "-"),
    line: start + 1,
    hash: hashText(lines.slice(start, starts[index + 1]).join("\n")),
  }));
}

const stampOf = ({ id, hash }: Section) => `${id}=${hash}`;
const stampsIn = (translation: string) => stampComment.exec(translation)?.[1]?.split(" ");

/** Compares a translated page with its source, using the stored hash of each source section. */
export function compareDocTranslation(
  file: string,
  source: string,
  translation: string,
): ContentIssue[] {
  const target = translatedDocs[file] ?? file;
  const advice = `compare it with ${file}, then run npm run stamp-translation -- ${file}`;
  const stamps = stampsIn(translation);
  if (!stamps) {
    return [
      errorAt("translation-unstamped", target, 1, `this translation has no stamps; ${advice}`),
    ];
  }
  const original = sectionsOf(source);
  const translated = sectionsOf(translation);
  if (original.length !== translated.length) {
    return [
      warningAt(
        "translation-missing",
        target,
        1,
        `the translation has ${translated.length} headings, but the original has ${original.length}; ${advice}`,
      ),
    ];
  }
  return original.flatMap((section, index) =>
    stamps.includes(stampOf(section))
      ? []
      : [
          warningAt(
            "translation-stale",
            target,
            translated[index]!.line,
            `section "${section.id}" has changed since it was translated; ${advice}`,
          ),
        ],
  );
}

/** The translation, marked as up to date: all of it, or only the named sections. */
export function stampDocTranslation(
  source: string,
  translation: string,
  only: readonly string[] = [],
): string {
  const before = stampsIn(translation) ?? [];
  const sections = sectionsOf(source);
  const ids = sections.map(({ id }) => id);
  const unknown = only.find((id) => !ids.includes(id));
  if (unknown !== undefined) {
    throw new RangeError(
      `The page has no section "${unknown}". Name one page at a time. Its sections: ${ids.join(", ")}.`,
    );
  }
  const stamps = sections.flatMap((section) =>
    only.length === 0 || only.includes(section.id)
      ? [stampOf(section)]
      : before.filter((stamp) => stamp.startsWith(`${section.id}=`)),
  );
  return `${translation.replace(stampComment, "").trimEnd()}\n\n<!-- translated: ${stamps.join(" ")} -->\n`;
}
