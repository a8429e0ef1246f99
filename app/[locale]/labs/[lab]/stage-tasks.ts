import type { LabManifest } from "@/lib/contract/lab";
import type { Locale } from "@/lib/i18n/locales";
import { codePattern, plainMarkdown } from "@/lib/student-folder/markdown";
import { pagesOfSections } from "@/lib/ui/workspace/task-pages";

/** The lab's introduction and the sections on each stage's page, as Markdown, by the stage's id. */
export function splitTask(
  instructions: string,
  stages: LabManifest["groups"],
  locale: Locale,
): Record<string, string> {
  const markdown = plainMarkdown(instructions, locale, "", false);
  const withoutCode = markdown.replace(codePattern, (code) => "x".repeat(code.length));
  const starts = [...withoutCode.matchAll(/^## /gm)].map(({ index }) => index);
  const sections = starts.map((start, index) => markdown.slice(start, starts[index + 1]));
  const headings = sections.map((section) => section.slice("## ".length).split("\n")[0] ?? "");
  const pages = pagesOfSections(headings, stages);
  const introduction = markdown.slice(0, starts[0]);
  return Object.fromEntries(
    stages.map(({ id }) => {
      const own = sections.filter((_, index) => pages[index]?.includes(id));
      return [id, [introduction, ...own].join("").trim()];
    }),
  );
}
