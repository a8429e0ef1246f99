/** Finds the lessons' question generators, and compiles each into a script for the browser. */
import path from "node:path";
import { messageOf } from "@/lib/contract/message-of";
import { toText } from "@/lib/contract/text";
import type { Locale } from "@/lib/i18n/locales";
import { errorAt, type ContentIssue } from "../issues/issue";
import { didYouMean } from "../issues/suggest";
import type { ContentFiles } from "../files/files";
import { projectRoot } from "../files/root";
import type { Project } from "../read/project";
import type { CourseGenerator } from "../model/types";
import { compileGenerator, type CompiledGenerator } from "./compile";
import { generatorFiles } from "../course/generator-files";

export interface FoundGenerator extends Omit<CompiledGenerator, "ownReferences"> {
  readonly entry: CourseGenerator;
  readonly file: string;
}

export interface Generators {
  /** In the order of the course. Those with errors are left out. */
  readonly found: readonly FoundGenerator[];
  readonly issues: readonly ContentIssue[];
}

/** Reads the generators of the project's lessons, without running them. */
export async function readGenerators(
  files: ContentFiles,
  project: Project,
  root: string = projectRoot(),
): Promise<Generators> {
  const contentFiles = await files.list("content");
  const places = project.manifest.modules
    .flatMap(({ lessons }) => lessons)
    .flatMap((lesson) =>
      generatorFiles(lesson, contentFiles).map((file) => ({
        id: path.posix.basename(file, ".ts"),
        lesson: lesson.id,
        file,
      })),
    );

  async function read({ id, lesson, file }: (typeof places)[number]) {
    const failed = (message: string) => errorAt("generator-failed", file, 1, message);

    if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id) || id.length > 64)
      return failed("name the file with lower-case words joined by hyphens, up to 64 characters");
    const first = places.find((other) => other.id === id)?.file;
    if (first !== file)
      return errorAt("id-duplicate", file, 1, `the generator "${id}" is also in ${first}`);

    try {
      const { script, generator, ownReferences } = await compileGenerator(root, file, files);
      const { section, examOnly, proposed } = generator;
      const translations = project.lessons.get(lesson)?.documents ?? {};
      const documents = Object.values(translations);
      const headings = documents.flatMap(({ outline }) => outline.headings.map((one) => one.id));
      const hasSection = headings.includes(section);
      // A remix may replace a lesson's text, and drop the heading of a built-in generator.
      if (!hasSection && documents.length > 0 && !project.known.inherited?.has(file)) {
        const message = `the lesson has no heading "${section}"${didYouMean(section, headings)}`;
        return errorAt("reference-unknown", file, 1, message);
      }

      const headingIn = (locale: Locale) =>
        translations[locale]?.outline.headings.find((one) => one.id === section)?.text;
      const heading = hasSection ? toText({ en: headingIn("en"), zh: headingIn("zh") }) : undefined;
      const entry = {
        id,
        title: generator.title ?? heading,
        lesson,
        ...(hasSection && { section }),
        ...(examOnly && { examOnly }),
        ...(proposed === false && { proposed }),
        ownReferences,
      };
      return { entry, file, script, generator };
    } catch (error) {
      return failed(messageOf(error));
    }
  }

  const results = await Promise.all(
    places.filter(({ lesson }) => project.lessons.has(lesson)).map(read),
  );
  return {
    found: results.filter((result) => "entry" in result),
    issues: results.filter((result) => "code" in result),
  };
}
