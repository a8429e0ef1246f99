import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import type { Locale } from "@/lib/i18n/locales";
import { checkContent } from "../assemble/check-content";
import { memoryFiles } from "../files/files";
import { renderMdx } from "../compile/render";
import { builtFile } from "../files/built-files";
import type { Lesson } from "../model/types";

const wrapper =
  (tag: string) =>
  ({ children }: { children: ReactNode }) =>
    createElement(tag, null, children);

const components = {
  Table: wrapper("figure"),
  MissingImage: wrapper("del"),
  Island: wrapper("slot"),
  Fold: wrapper("details"),
  Callout: wrapper("aside"),
};

/** A lesson's HTML on one line, in which plain elements stand for the site's components. */
export function renderPlainly(lesson: Lesson | undefined): string {
  return lesson ? renderToStaticMarkup(renderMdx(lesson, components)).replaceAll("\n", "") : "";
}

/**
 * Checks and compiles the lesson "clocks" of an author's own course, which also has the lesson "locks".
 * @param files by their names in the lesson's folder
 * @param settings further lines of course.yaml
 */
export async function readOwnLesson(
  files: Readonly<Record<string, string | Uint8Array>>,
  locale: Locale = "en",
  settings = "",
) {
  const languages = locale === "en" ? ["en"] : ["en", "zh"];
  const { issues, built, images } = await checkContent(
    memoryFiles({
      "content/course.yaml": `languages: [${languages.join()}]
modules:
  - { id: time, title: { en: Time, zh: 时间 }, lessons: [clocks, locks] }
${settings}`,
      ...Object.fromEntries([
        ...languages.map((each) => [`content/time/locks/${each}.md`, "# Locks\n\n## 互斥\n"]),
        ...Object.entries(files).map(([name, text]) => [`content/time/clocks/${name}`, text]),
      ]),
    }),
  );
  const lesson = built.get(builtFile.lesson("clocks", locale)) as Lesson | undefined;
  return { issues, lesson, published: images, html: renderPlainly(lesson) };
}
