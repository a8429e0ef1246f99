import type { Languages } from "@/lib/i18n/locales";
import { chineseAdvice } from "./advice-zh";

/** The kinds of content problem. Tests and editors rely on these codes, which keep their meanings. */
export const issueCodes = {
  "file-missing": "A file that course.yaml requires does not exist, or has no text.",
  "file-unexpected": "A file or folder in content/ is not listed in course.yaml.",
  "file-encoding": "A file is not UTF-8, was damaged by a conversion, or has control characters.",
  "yaml-syntax": "The YAML is invalid, or part of a value would be lost.",
  "field-invalid": "A field is missing, unknown or invalid.",
  "id-duplicate": "An id is used twice.",
  "reference-unknown":
    "An id refers to a lesson, lab, heading, glossary entry or figure that does not exist.",
  "front-matter-missing": "A lesson has no title, or a built-in lesson has no front matter.",
  "mdx-syntax": "The MDX does not compile, usually because of a `{` or `<` in a paragraph.",
  "mdx-expression": "An expression in braces fails, often because it was meant as text.",
  "mdx-import":
    "An `import` or `export` is invalid, cannot be found or loaded, or would publish a secret.",
  "heading-level":
    "A hint does not start with ##. In the built-in course: a heading is neither ## nor ###, or a ### has no ## above it.",
  "heading-id":
    "A mission's section is missing or unknown. In the built-in course: a heading has no valid id, such as {#my-id}.",
  "component-unknown": "No component has this name.",
  "component-failed": "A component of the course's own throws an error on the server.",
  "component-props": "A component's property is missing, unknown or invalid.",
  "code-language":
    "In the built-in course: a code block names no language, or one that the course does not use.",
  "code-meta": "The options after a code block's language are invalid.",
  "output-differs": "A replayed command prints something other than what the lesson shows.",
  "prediction-invalid": "A prediction lacks a part, or its answer does not fit its kind.",
  "prediction-unproven": "A prediction's run fails, or does not give its answer.",
  "exercise-invalid": "An exercise lacks a part.",
  "exercise-unproven": "An exercise's starter passes its checks, or its answer does not.",
  "table-caption": 'In the built-in course: a table is not inside `<Table caption="…">`.',
  "emphasis-literal":
    "Asterisks or underscores would be shown literally instead of marking emphasis.",
  "markup-literal":
    "A footnote, link, heading, list or callout would be shown literally. The cause is Chinese punctuation, a missing space or unsupported markup.",
  "formula-invalid":
    "A formula is shown as source, because its TeX is invalid, it is not closed, or it is in the glossary, a generated question or a property.",
  "diagram-invalid": "A Mermaid diagram is invalid, or a part of it cannot be drawn.",
  "code-indented": "A code block in MDX is indented by four spaces. Use a fenced block.",
  "markup-unsupported":
    "HTML or another tool's syntax is left out, simplified or shown as plain text.",
  "hidden-text": "A comment or a folded answer would be shown, or it is unclear where it ends.",
  "scene-failed": "A scene is missing or invalid, or its code throws an error.",
  "generator-failed":
    "A question generator is invalid, throws an error, or does not make the same question twice from one seed.",
  "image-alt":
    "In the built-in course: an image has no text alternative, or one in the other language.",
  "image-file": "An image is missing, has an unsupported format, or is on another server.",
  "quiz-answer":
    "A question has no answer that fits its kind: one correct option, at least one for `multiple`, or a number.",
  "quiz-guessable": "In the built-in course: the length of the right answers gives them away.",
  "house-rule": "In the built-in course: a text breaks a rule that fails the check, but no build.",
  "lab-unnamed": "No lesson lists this lab, so students cannot find it.",
  "mission-source":
    "`references` hides the source that students have to fix in a mission, so they cannot complete it.",
  "override-outdated": "A built-in file has changed since the course replaced it with its own.",
  "override-unrecorded":
    "A file replaces a built-in one, and `npm run override` has not recorded its original.",
  "track-prerequisite":
    "A track lists **Break it** before its stages. In the built-in course: a step lacks a lesson that it assumes.",
  "track-finished-early":
    "A student who follows a track completes one of its former versions before its last step.",
  "translation-order": "A translation's headings or predictions differ from those of its source.",
  "translation-missing": "A text, or a section of it, is not translated yet.",
  "translation-stale": "The source of a translated section has changed since it was translated.",
  "translation-unstamped":
    "In the built-in course: `npm run stamp-translation` has never been run for this translation.",
  "text-unwritten": "A new lesson still has placeholder text from `npm run new`.",
  "text-unrendered": "A text passes all other checks, but fails to render.",
} as const;

export type IssueCode = keyof typeof issueCodes;

export interface ContentIssue {
  /** Errors fail the build; warnings are shown. */
  readonly level: "error" | "warning";
  readonly code: IssueCode;
  readonly message: string;
  /** Path from the project's root, with forward slashes. */
  readonly file: string;
  /** From 1; 1 where no better line is known. */
  readonly line: number;
}

export function errorAt(
  code: IssueCode,
  file: string,
  line: number,
  message: string,
): ContentIssue {
  return { level: "error", code, message, file, line };
}

export function warningAt(
  code: IssueCode,
  file: string,
  line: number,
  message: string,
): ContentIssue {
  return { level: "warning", code, message, file, line };
}

export function hasErrors(issues: readonly ContentIssue[]): boolean {
  return issues.some((issue) => issue.level === "error");
}

/** Sorts by file, then by line. */
export function byPlace(a: ContentIssue, b: ContentIssue): number {
  return a.file.localeCompare(b.file) || a.line - b.line;
}

/** Removes duplicates. They arise because an untranslated text is read for both languages. */
export function distinctIssues(issues: Iterable<ContentIssue>): ContentIssue[] {
  return [...new Map([...issues].map((issue) => [formatIssue(issue), issue])).values()];
}

const renderBlockingCodes = new Set<IssueCode>([
  "mdx-syntax",
  "mdx-expression",
  "mdx-import",
  "component-unknown",
  "component-props",
]);

/** Whether the issue keeps a text from rendering. A warning never does. With any other issue, the preview still shows the text. */
export function cannotBeShown({ level, code }: ContentIssue): boolean {
  return level === "error" && renderBlockingCodes.has(code);
}

/** Formats an issue as one line that a terminal can link: `content/a/en.mdx:12 error heading-id …`. */
export function formatIssue(issue: ContentIssue): string {
  return `${issue.file}:${issue.line} ${issue.level} ${issue.code} ${issue.message}`;
}

/** Formats issues for the author of a course in these languages. */
export function formatIssues(issues: readonly ContentIssue[], languages: Languages): string {
  // A course without English also gets Chinese advice, once after each run of issues with the same code.
  const lines = issues.flatMap((issue, index) =>
    languages.includes("en") || issues[index + 1]?.code === issue.code
      ? [formatIssue(issue)]
      : [formatIssue(issue), `  ↳ ${chineseAdvice[issue.code]}`],
  );
  return lines.join("\n");
}
