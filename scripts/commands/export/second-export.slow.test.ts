/** Exports a small course after each of a series of edits, and compares the files with an export that reuses nothing. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { listFiles } from "@/lib/content/files/files";
import { digest, writeFileAtomic } from "@/lib/files";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { copyTree } from "../../build-tools/copy-tree";
import { serverFolder } from "../../launcher/load.mjs";
import { root } from "../../launcher/root.mjs";
import type { ExportTask } from "./settings";

const run = promisify(execFile);
const launcher = path.join(root, "scripts", "reconcile.mjs");
const timeout = 15 * 60_000;

class SmallCourse {
  readonly home = fs.mkdtempSync(path.join(tmpdir(), "second export "));
  readonly folder = path.join(this.home, "course");
  readonly out = path.join(this.home, "out");
  /** Only "shares" has a lab. */
  order = ["shares", "clocks", "queues", "leases"];
  languages = ["en"];
  url: string | undefined;
  references = "always";
  /** Words that no exported or saved file may have. */
  readonly withdrawn: string[] = [];

  constructor() {
    for (const id of this.order) {
      const fields = `title: About ${id}\nsummary: The point of ${id}.\nminutes: 1`;
      const text = `## Why\n\nThe ${id}-word is a <Term id="skew">skew</Term>.`;
      this.write(`content/basics/${id}/en.mdx`, `---\n${fields}\n---\n\n${text}\n`);
    }
    this.write(
      "content/glossary.yaml",
      "terms:\n  - { id: skew, term: skew, definition: A difference., explainedIn: shares }\n",
    );
    this.writeOrder();
    for (const file of ["README.md", "split.test.ts", "solution", "starter"]) {
      const name = path.join("labs", "split-bill", file);
      copyTree(path.join(root, "examples", "bank", name), path.join(this.folder, name));
    }
  }

  write(file: string, text: string): void {
    writeFileAtomic(path.join(this.folder, file), text);
  }

  replace(file: string, before: string, after: string): void {
    const text = fs.readFileSync(path.join(this.folder, file), "utf8");
    expect(text).toContain(before);
    this.write(file, text.replace(before, after));
  }

  writeOrder(): void {
    const lessons = this.order.map((id) =>
      id === "shares" ? { id, labs: ["split-bill"] } : { id },
    );
    const modules = [{ id: "basics", title: "Basics", lessons }];
    this.write("content/course.yaml", JSON.stringify({ languages: this.languages, modules }));
  }

  commandLine(folder = this.folder, out = this.out) {
    const args = [launcher, "export", out, ...(this.url ? ["--url", this.url] : [])];
    const env = { ...process.env, COURSE_DIR: folder, REFERENCES: this.references };
    return [process.execPath, args, { cwd: folder, env }] as const;
  }

  /** Stops an export as Ctrl+C does, once it has written a page. */
  async interruptExport(): Promise<void> {
    const child = spawn(...this.commandLine());
    const page = path.join(this.out, ".reconcile-partial", "en", "index.html");
    const timer = setInterval(() => fs.existsSync(page) && child.kill(), 5);
    await once(child, "close");
    clearInterval(timer);
  }

  /** Renders every file of the last build. That is much quicker than a build from nothing. */
  async renderAll(): Promise<string> {
    const folder = fs.mkdtempSync(path.join(this.home, "all "));
    const task: Partial<ExportTask> = { folder, publicUrl: this.url, hasAllPublicFiles: false };
    const env = {
      ...process.env,
      NODE_ENV: "production" as const,
      REFERENCES: this.references,
      RECONCILE_ROOT: path.join(this.folder, ".reconcile", "site"),
    };
    await run(process.execPath, ["export.mjs", JSON.stringify(task)], { cwd: serverFolder(), env });
    return folder;
  }

  get savedFolder(): string {
    return path.join(this.folder, ".reconcile", "build", "exported");
  }
}

const textOf = (id: string): string => `content/basics/${id}/en.mdx`;

/** With `rendersAtMost`, the other files must be reused. */
interface Edit {
  readonly name: string;
  readonly rendersAtMost?: number;
  apply(course: SmallCourse): void | Promise<void>;
}

const edits: readonly Edit[] = [
  {
    name: "a sentence of the lesson that a lab shows, and damage to the output",
    rendersAtMost: 5,
    apply(course) {
      course.replace(textOf("shares"), "## Why", "## Why\n\nA new sentence.");
      fs.writeFileSync(path.join(course.out, "en", "course", "index.html"), "overwritten");
      fs.writeFileSync(path.join(course.out, "en", "stray.html"), "added");
      fs.rmSync(path.join(course.out, "_next"), { recursive: true });
    },
  },
  {
    name: "a lab's task",
    apply: (course) => course.replace("labs/split-bill/README.md", "If there is", "When there is"),
  },
  {
    name: "a lab's solution",
    apply: (course) => course.replace("labs/split-bill/solution/split.ts", "nobody", "no one"),
  },
  {
    name: "the glossary",
    apply: (course) => course.replace("content/glossary.yaml", "A difference", "A small gap"),
  },
  {
    name: "the outline: a title, the order and a deleted lesson",
    apply(course) {
      course.replace(textOf("shares"), "About shares", "Fair shares");
      course.order = course.order.filter((id) => id !== "queues").reverse();
      course.writeOrder();
      fs.rmSync(path.join(course.folder, "content", "basics", "queues"), { recursive: true });
      course.withdrawn.push("queues-word", "About queues");
    },
  },
  {
    name: "a lesson that becomes a draft after an interrupted export",
    async apply(course) {
      course.replace(textOf("leases"), "## Why", "## Why\n\nThe secret-word.");
      await course.interruptExport();
      course.replace(textOf("leases"), "minutes: 1", "minutes: 1\ndraft: true");
      course.withdrawn.push("leases-word", "secret-word", "About leases");
    },
  },
  { name: "a URL", apply: (course) => void (course.url = "https://example.org/notes/") },
];

/** After these, an edit of a solution would change nothing, and any other would render twice as many files. */
const lastEdits: readonly Edit[] = [
  { name: "withheld solutions", apply: (course) => void (course.references = "never") },
  {
    name: "a second language",
    apply(course) {
      course.languages.push("zh");
      course.writeOrder();
    },
  },
];

function digestFiles(folder: string): Record<string, string> {
  const digestOf = (file: string) => digest(fs.readFileSync(path.join(folder, file)));
  return Object.fromEntries(listFiles(folder, ".").map((file) => [file, digestOf(file)]));
}

/** A file that is saved again gets another stamp. */
function stampFiles(folder: string): string[] {
  return listFiles(folder, ".").map((file) => file + fs.statSync(path.join(folder, file)).mtimeMs);
}

function findLeaks(folder: string, words: readonly string[]): string[] {
  return listFiles(folder, ".").filter((file) => {
    const bytes = fs.readFileSync(path.join(folder, file));
    return words.some((word) => bytes.includes(word));
  });
}

test.each(walkSeeds(1))(
  "each export equals one from nothing (seed %i)",
  { timeout },
  async (seed) => {
    const course = new SmallCourse();
    onTestFinished(() => fs.rmSync(course.home, { recursive: true, force: true }));
    const shuffled = fc.shuffledSubarray([...edits], { minLength: edits.length });
    const [series = []] = await fc.sample(shuffled, { seed, numRuns: 1 });
    await run(...course.commandLine());

    for (const edit of [...series, ...lastEdits]) {
      const before = { files: digestFiles(course.out), stamps: stampFiles(course.savedFolder) };
      await edit.apply(course);
      await run(...course.commandLine());

      const files = digestFiles(course.out);
      expect(files, edit.name).not.toEqual(before.files);
      for (const folder of [course.out, course.savedFolder])
        expect(findLeaks(folder, course.withdrawn), edit.name).toEqual([]);

      const stamps = stampFiles(course.savedFolder);
      const rendered = stamps.filter((each) => !before.stamps.includes(each));
      expect(rendered.length, edit.name).toBeLessThanOrEqual(edit.rendersAtMost ?? Infinity);
      // An export that has reused nothing is its own comparison. The last one is compared below.
      if (rendered.length < stamps.length && edit !== lastEdits.at(-1))
        expect(files, edit.name).toEqual(digestFiles(await course.renderAll()));
    }

    const fresh = { course: path.join(course.home, "copy"), out: path.join(course.home, "fresh") };
    for (const part of ["content", "labs"])
      copyTree(path.join(course.folder, part), path.join(fresh.course, part));
    await run(...course.commandLine(fresh.course, fresh.out));
    expect(digestFiles(course.out)).toEqual(digestFiles(fresh.out));
  },
);
