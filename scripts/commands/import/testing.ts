/** Fixtures for the tests of the import. Not part of the product. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { onTestFinished } from "vitest";
import { parseManifest } from "@/lib/content/read/manifest";
import { writeWhole } from "@/lib/grader/publish/files";
import { importNotes, type Imported } from "./import-notes";

export const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8"/>';

type Files = Readonly<Record<string, string | Uint8Array>>;

/** A temporary folder with these files. The notes are in `site/notes/`, and paths start from there. */
export function notesWith(files: Files) {
  const home = realpathSync(mkdtempSync(path.join(tmpdir(), "notes-")));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const [notes, course] = [path.join(home, "site", "notes"), path.join(home, "course")];
  const write = (more: Files) => {
    for (const [file, content] of Object.entries(more)) writeWhole(path.join(notes, file), content);
  };
  const read = (file: string) => readFileSync(path.join(course, "content", file), "utf8");
  write({ "../.git/HEAD": "", ...files });
  return {
    notes,
    course,
    write,
    read,
    run: (named = ".") => importNotes(path.join(notes, named), course),
    /** Each module as `id (title): lesson lesson`. */
    outline: () =>
      parseManifest(read("course.yaml")).value?.modules.map(
        ({ id, title, lessons }) =>
          `${id} (${title.en}): ${lessons.map((each) => each.id).join(" ")}`,
      ),
  };
}

export const skippedIn = ({ skipped }: Imported): string[] =>
  skipped.map(({ file, reason }) => `${path.basename(file)} ${reason}`).sort();
