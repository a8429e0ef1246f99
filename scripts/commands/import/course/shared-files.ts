/** Plans and writes the files that MDX lessons import. An instructor's edits always stay. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import { candidatesOf } from "@/lib/content/bundle/module-files";
import { importedFolder } from "@/lib/content/read/imported";
import { readText } from "@/lib/files";
import { readTree } from "../../../shared/course/mirror";
import type { Skipped } from "../findings";
import type { Module, SharedFile } from "../mdx/linking";
import { findOwnCode } from "../mdx/own-code";
import { Refusal } from "../messages";
import { claimId, idFrom } from "../source/names";
import { isWithin, pathFrom } from "../source/paths";
import type { Copy } from "./copies";
import type { Course } from "./course";
import { digestOf, writeInCourse } from "./record";

const recordFile = `${importedFolder}/.imported.json`;

/** There is one entry for each repository of notes. */
const entrySchema = z.object({
  /** The name of its folder in {@link importedFolder}. */
  name: z.string().regex(/^[a-z\d-]+$/),
  /** The repository, from the course's folder. */
  top: z.string(),
  /** The digests of the files that imports have written, by their paths in that folder. */
  files: z.record(z.string(), z.array(z.string())),
});

type Entry = z.output<typeof entrySchema>;

export interface SharedPlan {
  readonly writes: readonly SharedFile[];
  /** The files that an earlier import wrote, and that nothing imports any more. */
  readonly unused: readonly string[];
  readonly skipped: readonly Skipped[];
}

/** The folder with the copies of one repository's files, which keep their layout there. */
export class SharedFiles {
  readonly #course: Course;
  readonly #others: readonly Entry[];
  readonly #entry: Entry;
  readonly #folder: string;

  /** @param texts the present texts of the lessons that are imported again */
  constructor(course: Course, top: string, texts: readonly string[]) {
    const record = readRecord(course.folder);
    const topOf = (entry: Entry) => path.resolve(course.folder, entry.top);
    const entryOfRepository = record.find((entry) => isWithin(topOf(entry), top));
    const entryUsedByTexts = record.find(({ name }) =>
      texts.some((text) => text.includes(`${path.basename(importedFolder)}/${name}/`)),
    );
    const taken = new Set(course.namesIn(path.basename(importedFolder), "folder"));
    for (const { name } of record) taken.add(name);
    const newEntry = { name: claimId(taken, idFrom(path.basename(top), "module")), files: {} };
    const { name, files } = entryUsedByTexts ?? newEntry;
    this.#entry = entryOfRepository ?? { name, top: pathFrom(course.folder, top), files };
    this.#others = record.filter(({ name }) => name !== this.#entry.name);
    this.#course = course;
    this.#folder = `${importedFolder}/${this.#entry.name}`;
  }

  /** The path needs no escapes in a URL, and has no hidden folder, which the build would ignore. */
  readonly pathOf = (file: string): string => {
    const names = pathFrom(path.resolve(this.#course.folder, this.#entry.top), file).split("/");
    const safe = names.map((name) =>
      name.replace(/^\.+|[^\p{L}\p{N}._-]|^(?=node_modules$)/gu, "_"),
    );
    return [this.#folder, ...safe].join("/");
  };

  /**
   * @param modules all that the copies import
   * @param keepsCode without it, a partial that has code from an earlier import stays as it is
   */
  plan(copies: readonly Copy[], modules: readonly Module[], keepsCode: boolean): SharedPlan {
    const files = new Map(
      modules.flatMap(({ file }) => (file ? [[file.path, file] as const] : [])),
    );
    const writes: SharedFile[] = [];
    const skipped: Skipped[] = [];
    for (const file of files.values()) {
      const present = this.#read(file.path);
      const { digest } = file.content;
      if (present === undefined) writes.push(file);
      else if (digestOf(present) === digest) continue;
      else if (!this.#isImported(file.path)) {
        if (!this.#digestsOf(file.path).includes(digest))
          skipped.push({ file: file.original, reason: "edited-copy", detail: file.path });
      } else if (
        !keepsCode &&
        file.path.endsWith(".mdx") &&
        findOwnCode(String(present)).length > 0
      )
        skipped.push({ file: file.original, reason: "code" });
      else writes.push(file);
    }
    return { writes, unused: this.#findUnused(copies, writes), skipped };
  }

  #read(file: string): Buffer | undefined {
    const place = path.join(this.#course.folder, file);
    return existsSync(place) ? readFileSync(place) : undefined;
  }

  #digestsOf(file: string): readonly string[] {
    const name = file.slice(this.#folder.length + 1);
    const isRecorded =
      file.startsWith(`${this.#folder}/`) && Object.hasOwn(this.#entry.files, name);
    return isRecorded ? this.#entry.files[name]! : [];
  }

  #isImported(file: string): boolean {
    const digests = this.#digestsOf(file);
    return digests.length > 0 && digests.includes(digestOf(this.#read(file) ?? ""));
  }

  /** The instructor's own files may also import the copies, so all of the course is searched. */
  #findUnused(copies: readonly Copy[], writes: readonly SharedFile[]): string[] {
    if (Object.keys(this.#entry.files).length === 0) return [];
    const tree = readTree(this.#course.folder, ["content", "labs"]);
    const unused = new Set([...tree.keys()].filter((file) => this.#isImported(file)));
    for (const { path: file, content } of writes) tree.set(file, content.read());
    for (const copy of copies) {
      for (const name of copy.writes)
        tree.set(`${copy.folder}/${name}`, copy.files.get(name)!.read());
      for (const name of copy.unused) tree.delete(`${copy.folder}/${name}`);
    }
    const used = new Set([...tree.keys()].filter((file) => !unused.has(file)));
    for (const file of used) {
      for (const named of findNamedFiles(file, tree.get(file)!))
        if (unused.delete(named)) used.add(named);
    }
    return [...unused];
  }

  /** The record announces the files before they are written, so the next import finishes an interrupted one. */
  write({ writes }: SharedPlan): void {
    if (writes.length === 0) return;
    this.#updateRecord(
      writes.map(({ path: file, content }) => [file, [...this.#digestsOf(file), content.digest]]),
    );
    // The course's own .gitignore names these folders wherever they are.
    writeInCourse(this.#course.folder, `${importedFolder}/.gitignore`, "!data/\n!out/\n");
    for (const { path: file, content } of writes)
      writeInCourse(this.#course.folder, file, content.read());
  }

  /** Is called once the lessons are written. */
  finish({ writes, unused }: SharedPlan): void {
    for (const file of unused) rmSync(path.join(this.#course.folder, file), { force: true });
    if (writes.length + Object.keys(this.#entry.files).length === 0) return;
    this.#updateRecord([
      ...writes.map(({ path: file, content }) => [file, [content.digest]] as const),
      ...unused.map((file) => [file, []] as const),
    ]);
  }

  #updateRecord(changes: readonly (readonly [file: string, digests: readonly string[]])[]): void {
    const changed = changes.map(
      ([file, digests]) => [file.slice(this.#folder.length + 1), digests] as const,
    );
    const all = [...new Map([...Object.entries(this.#entry.files), ...changed])];
    const files = Object.fromEntries(all.filter(([, digests]) => digests.length > 0));
    const entries = [...this.#others, { ...this.#entry, files }].sort((a, b) =>
      a.name < b.name ? -1 : 1,
    );
    const text = `${JSON.stringify(entries, null, 2)}\n`;
    if (readText(path.join(this.#course.folder, recordFile)) !== text)
      writeInCourse(this.#course.folder, recordFile, text);
  }
}

function readRecord(course: string): Entry[] {
  const file = path.join(course, recordFile);
  try {
    return z.array(entrySchema).parse(JSON.parse(readText(file) ?? "[]"));
  } catch {
    throw new Refusal((messages) => messages.damagedFileRecord(file));
  }
}

/** The files that a text, script or style sheet may name by their paths. */
function findNamedFiles(file: string, content: Buffer): string[] {
  if (!/\.(?:mdx?|css|ya?ml|[cm]?[jt]sx?)$/.test(file)) return [];
  // The pattern matches paths that begin with `./`, `../` or `@/`.
  const names = String(content).match(/(?<![\w./])(?:\.\.?|@)\/[\p{L}\p{N}._/-]+/gu) ?? [];
  return names.flatMap((name) =>
    candidatesOf(
      name.startsWith("@/") ? name.slice(2) : path.posix.join(path.posix.dirname(file), name),
    ),
  );
}
