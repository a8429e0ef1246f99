import { parse, stringify } from "yaml";
import { decodeText } from "@/lib/content/files/decode";
import { figuresFile } from "@/lib/content/read/figures";
import { glossaryFile, parseGlossary, type Glossary } from "@/lib/content/read/glossary";
import { formatIssue } from "@/lib/content/check/issue";
import { manifestFile, parseManifest } from "@/lib/content/read/manifest";
import { CourseRefused } from "../new/course-entry";
import type { Tree } from "./mirror";

const roomFile = "labs/figure-room.json";
const viewList = /(export const views\b[^=]*= \{)([^]*?)\};\r?$/m;
/** Both sides may have these lists. Every other file belongs to one side. */
const lists = [manifestFile, glossaryFile, figuresFile, roomFile];

/**
 * The platform's files with an instructor's course among them.
 * @throws CourseRefused when the two do not fit together
 */
export function combine(platform: Tree, course: Tree): Tree {
  const ours = (file: string) => decodeText(platform.get(file) ?? Buffer.of());
  const theirs = (file: string) => decodeText(course.get(file) ?? Buffer.of());
  const issues = [
    ...parseManifest(theirs(manifestFile)).issues,
    ...(course.has(glossaryFile) ? parseGlossary(theirs(glossaryFile)).issues : []),
  ];
  if (issues.length > 0) throw new CourseRefused(issues.map(formatIssue).join("\n"));

  type Manifest = { builtIn?: "before" | "after"; modules: unknown[]; tracks?: unknown[] };
  const manifest = parse(theirs(manifestFile)) as Manifest;
  // Without its lab.ts, a built-in lab is only code that other labs and figures can import.
  const builtInCourse = /^content\/|^labs\/[^/]+\/lab\.ts$/;
  const site = new Map(
    [...platform].filter(([file]) => manifest.builtIn || !builtInCourse.test(file)),
  );
  const taken = new Set([...site.keys()].map(unitOf));
  for (const [file, bytes] of course) {
    if (taken.has(unitOf(file)) && !lists.includes(file))
      throw new CourseRefused(
        `${unitOf(file)} is also part of Reconcile. Give yours another name.`,
      );
    site.set(file, bytes);
  }

  const write = (file: string, text: string) => site.set(file, Buffer.from(text));
  if (manifest.builtIn) {
    const parts = [parse(ours(manifestFile)) as Manifest, manifest];
    if (manifest.builtIn === "after") parts.reverse();
    const modules = parts.flatMap((part) => part.modules);
    const tracks = parts.flatMap((part) => part.tracks ?? []);
    write(manifestFile, stringify({ ...manifest, modules, tracks }));
  }
  const termsIn = (text: string) => (parse(text) as Glossary | null)?.terms ?? [];
  const terms = [
    // Without the built-in lessons, their terms link to nothing.
    ...termsIn(ours(glossaryFile)).map((term) =>
      manifest.builtIn ? term : { ...term, explainedIn: undefined },
    ),
    ...termsIn(theirs(glossaryFile)),
  ];
  write(
    glossaryFile,
    stringify({ terms: [...new Map(terms.map((term) => [term.id, term])).values()] }),
  );
  if (course.has(roomFile))
    write(
      roomFile,
      JSON.stringify({ ...JSON.parse(ours(roomFile)), ...JSON.parse(theirs(roomFile)) }),
    );
  if (course.has(figuresFile)) {
    const entries = viewList.exec(theirs(figuresFile))?.[2];
    if (entries === undefined)
      throw new CourseRefused(`${figuresFile} must have the form: export const views = { … };`);
    write(
      figuresFile,
      ours(figuresFile).replace(viewList, (_all, head, own) => `${head}${own}${entries}};`),
    );
  }
  return site;
}

/** A lab is taken as a whole folder. */
function unitOf(file: string): string {
  return /^labs\/[^/]+/.exec(file)?.[0] ?? file;
}
