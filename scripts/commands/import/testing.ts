/** Fixtures for the tests of the import. Not part of the product. */
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished, vi } from "vitest";
import { checkContent } from "@/lib/content/assemble/check-content";
import { memoryFiles } from "@/lib/content/files/files";
import { parseManifest } from "@/lib/content/course/manifest";
import { textFileNames } from "@/lib/content/files/text-file";
import { builtFile } from "@/lib/content/files/built-files";
import { renderPlainly } from "@/lib/content/testing/own-lesson";
import type { Lesson } from "@/lib/content/model/types";
import { writeFileAtomic } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { readTree } from "../../shared/course/mirror";
import { importNotes, type Imported, type ImportOptions } from "./import-notes";
import type main from "./main";

export const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>';

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** A note for each path. Its title is the file's name. */
export function pages(...files: readonly string[]): Files {
  return Object.fromEntries(
    files.map((file) => [file, `# ${path.parse(file).name}\n\nThis is ${file}.\n`]),
  );
}

/** A temporary folder with these files. The notes are in `site/notes/`, and paths start from there. */
export function notesWith(files: Files) {
  const home = realpathSync(mkdtempSync(path.join(tmpdir(), "notes-")));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const notes = path.join(home, "site", "notes");
  const course = path.join(home, "course");
  const write = (more: Files) => {
    for (const [file, content] of Object.entries(more))
      writeFileAtomic(path.join(notes, file), content);
  };
  const read = (file: string) => readFileSync(path.join(course, "content", file), "utf8");
  const modules = () => parseManifest(read("course.yaml")).value?.modules ?? [];
  write({ "../.git/HEAD": "", ...files });
  return {
    notes,
    course,
    write,
    read,
    modules,
    run: (named = ".", options?: ImportOptions) =>
      importNotes(path.join(notes, named), course, options),
    /** Each module as `id (title): lesson lesson`. */
    outline: () =>
      modules().map(
        ({ id, title, lessons }) =>
          `${id} (${title.en}): ${lessons.map((each) => each.id).join(" ")}`,
      ),
    /** A lesson's text without its front matter. */
    body(id: string, language: Locale = "en") {
      const lesson = modules()
        .flatMap(({ lessons }) => lessons)
        .find((each) => each.id === id);
      const names = textFileNames(lesson?.path ?? "", language);
      return read(names.find((name) => existsSync(path.join(course, "content", name))) ?? id)
        .replace(/^---\n[^]*?\n---\n/, "")
        .trim();
    },
    /** Builds the whole course, which runs its code, and shows one lesson. */
    async build(id: string) {
      const files = memoryFiles(Object.fromEntries(readTree(course, ["content"])));
      const { issues, built, images } = await checkContent(files);
      return {
        issues,
        html: renderPlainly(built.get(builtFile.lesson(id, "en")) as Lesson | undefined),
        scripts: images.map(({ content }) => String(Buffer.from(content ?? ""))).join("\n"),
        published: images.map(({ file }) => path.basename(file)),
      };
    },
    /** The text of all files that the course has. */
    everything: () => [...readTree(course, ["content"]).values()].join("\n"),
  };
}

/** Runs the command's action in this process, which has loaded its modules already. */
export async function runCommand(...args: Parameters<typeof main>) {
  const { default: run } = await import("./main");
  using log = vi.spyOn(console, "log").mockImplementation(() => {});
  using error = vi.spyOn(console, "error").mockImplementation(() => {});
  try {
    await run(...args);
    const [stdout, stderr] = [log, error].map(({ mock }) => mock.calls.join("\n"));
    return { status: process.exitCode ?? 0, stdout, stderr };
  } finally {
    process.exitCode = undefined;
  }
}

export const skippedIn = ({ skipped }: Imported): string[] =>
  skipped.map(({ file, reason }) => `${path.basename(file)} ${reason}`).sort();

export const unconvertedIn = ({ unconverted }: Imported): string[] =>
  unconverted.map(({ line, kind }) => `${line} ${kind}`);

/** Each module as `title: lesson's title, lesson's title`. */
export const titlesIn = ({ modules }: Imported): string[] =>
  modules.map(({ title, lessons }) => `${title}: ${lessons.map((each) => each.title).join(", ")}`);
