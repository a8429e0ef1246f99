/** Each `build` here has new files and a new cache in memory, as a new process has. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { build as esbuild } from "esbuild";
import * as fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import { checkContent, type RenderText } from "@/lib/content/assemble/check-content";
import { diskFiles, listFiles, type ContentFiles } from "@/lib/content/files/files";
import { stampedProject } from "@/lib/content/testing/stamped";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { readText } from "@/lib/files";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { missionFiles } from "../commands/new/mission-files";
import { root as platform } from "../launcher/root.mjs";
import { sharedInputs } from "../shared/checks/passed-before";
import { openContent } from "./saved-content";
import { contentCheckerFolders } from "./source-digests";
import { replaceContent } from "./write-content";

const edits = [
  ...(["text", "link's target", "component", "platform's code", "image", "mission"] as const),
  ...(["definition", "term's id", "lab's hint", "lab's instructions", "lab's code"] as const),
  ...(["rename", "deletion"] as const),
];
type Edit = (typeof edits)[number];

/** A small course, in which each of the edits is either made or not. */
function courseWith(made: ReadonlySet<Edit>): Record<string, string> {
  const word = (edit: Edit) => (made.has(edit) ? "after" : "before");
  const good = stampedProject();
  const notes = made.has("rename") ? "remarks" : "notes";
  const lessons = [notes, "target", ...(made.has("deletion") ? [] : ["extra"])];
  const mission = Object.entries(missionFiles("outage", "loop")).map(([name, text]) => [
    `content/basics/loop/missions/outage/${name}`,
    name.startsWith("en.") ? `It was ${word("mission")}.\n\n${text}` : text,
  ]);
  const term = made.has("term's id") ? "ring" : "circle";
  return {
    ...good,
    ...Object.fromEntries(mission),
    "content/course.yaml":
      good["content/course.yaml"] + lessons.map((id) => `      - id: ${id}\n`).join(""),
    "content/glossary.yaml": `${good["content/glossary.yaml"]}  - id: ${term}
    term: { en: circle, zh: 圆 }
    definition: { en: As ${word("definition")}., zh: 圆形。 }\n`,
    [`content/basics/${notes}/en.mdx`]: `# Notes

import Counter from "../../counter";

A text of ${word("text")}, with [a link](lesson:target#before).

<Counter />

<Scene name="loop-lab/turn" caption="A turn" />

![A line](line.svg)`,
    [`content/basics/${notes}/line.svg`]: `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" id="${word("image")}"/>`,
    "content/counter.tsx": `import { unit } from "@/lib/unit";
      export default () => <button>${word("component")} {unit}</button>;`,
    "lib/unit.ts": `export const unit = "${word("platform's code")}";`,
    "content/basics/target/en.mdx": `# Target\n\n## Part {#${word("link's target")}}\n\nA <Term id="circle">circle</Term>.`,
    ...(!made.has("deletion") && { "content/basics/extra/en.md": "# Extra\n\nMore." }),
    "labs/loop-lab/instructions/en.mdx": `Write it as ${word("lab's instructions")}.`,
    "labs/loop-lab/hints/en.mdx": `## Nudge\n\nThink of ${word("lab's hint")}.`,
    "labs/loop-lab/solution/word.ts": `export const word = "${word("lab's code")}";`,
    "labs/loop-lab/scenes/turn.ts": `import { word } from "../solution/word";
      export default { layout: ["a"], places: { a: { kind: "set", label: "A" } },
        run({ show }) { show("Start"); show(word); } };`,
    "content/basics/loop/generators/words.ts": `import { word } from "../../../../labs/loop-lab/solution/word";
      import { generator } from ${JSON.stringify(path.join(platform, "lib/contract/generator"))};
      export default generator({ section: "first", draw: (random) => ({
        given: [], prompt: word + random.int(1, 999), answer: "a",
        options: ["a", "b"].map((value) => ({ value, reason: "Because." })) }) });`,
  };
}

afterEach(() => void vi.unstubAllEnvs());

function smallCourse() {
  const made = new Set<Edit>();
  const { root, write } = temporaryProject(courseWith(made));
  vi.stubEnv("RECONCILE_ROOT", root);
  /** Makes an edit, or takes it back. */
  function toggle(edit: Edit): void {
    const before = courseWith(made);
    if (!made.delete(edit)) made.add(edit);
    const after = courseWith(made);
    for (const file of Object.keys({ ...before, ...after }))
      if (before[file] !== after[file]) write({ [file]: after[file] ?? null });
  }
  return { root, write, toggle };
}

/** The issues of a build, and all that it leaves in `target`. */
async function outputOf(files: ContentFiles, target: string) {
  const content = await checkContent(files);
  await replaceContent(content, target);
  const written = ["build/content", "public"].flatMap((folder) => listFiles(target, folder));
  const texts = written.map((file) => [file, readText(path.join(target, file))]);
  return { issues: content.issues, texts: Object.fromEntries(texts) as object };
}

async function build(root: string) {
  const { files, results } = openContent(root);
  const output = await outputOf(files, root);
  results.removeUnused();
  return output;
}

/** Builds, and returns how many texts that has rendered. */
async function countRendered(root: string, { checksAll = false, version = "1" } = {}) {
  let count = 0;
  const render: RenderText = Object.assign(() => void count++, { version });
  await checkContent(openContent(root, { checksAll }).files, render);
  return count;
}

test.each(walkSeeds(2))("after each edit of walk %i, a build equals a clean one", async (seed) => {
  const { root, toggle } = smallCourse();
  const order = fc.shuffledSubarray([...edits, ...edits], { minLength: 2 * edits.length });
  const [steps = []] = await fc.sample(order, { seed, numRuns: 1 });
  let before = await build(root);
  expect(before.issues.filter(({ level }) => level === "error")).toEqual([]);
  for (const [index, edit] of steps.entries()) {
    toggle(edit);
    const output = await build(root);
    const walked = steps.slice(0, index + 1).join(", ");
    expect(output, walked).toEqual(await outputOf(diskFiles(root), temporaryProject({}).root));
    expect(output, walked).not.toEqual(before);
    before = output;
  }
});

test("a build redoes only what an edit affects, and a whole check redoes everything", async () => {
  const { root, toggle } = smallCourse();
  const all = await countRendered(root);
  expect(await countRendered(root)).toBe(0);
  toggle("text");
  // Readers of both languages get this text.
  expect(await countRendered(root)).toBe(2);
  toggle("definition");
  expect(await countRendered(root)).toBe(0);
  expect(await countRendered(root, { checksAll: true })).toBe(all);
  expect(await countRendered(root, { version: "2" })).toBe(all);
});

test("the cache keeps what the course needs, drops the rest, and survives damage", async () => {
  const { root, write, toggle } = smallCourse();
  const saved = () => listFiles(root, "build/results");
  const first = await build(root);
  const needed = saved();
  expect(readdirSync(path.join(root, "build/results"))).toContain("text");
  toggle("text");
  await build(root);
  toggle("text");
  await build(root);
  expect(saved()).toEqual(needed);

  write(Object.fromEntries(needed.map((file) => [file, "damaged"])));
  expect(await build(root)).toEqual(first);
});

/** Lists the files that an entry point imports, and that are not among the sources. */
async function listUncovered(entry: string, sources: readonly string[]): Promise<string[]> {
  const { metafile } = await esbuild({
    absWorkingDir: platform,
    entryPoints: [entry],
    format: "esm",
    bundle: true,
    packages: "external",
    platform: "node",
    write: false,
    metafile: true,
  });
  const isCovered = (file: string) => sources.some((source) => `${file}/`.startsWith(`${source}/`));
  return Object.keys(metafile.inputs).filter((file) => !isCovered(file));
}

test("a lab's pass depends on all code of its check", async () => {
  // These decide only which steps of the build run.
  const ofBuild = ["scripts/launcher", "cluster/live/swappable-parts.ts"];
  const sources = [...sharedInputs, ...ofBuild];
  expect(await listUncovered("scripts/commands/check/labs.ts", sources)).toEqual([]);
});

test("a saved result is dropped when any code of the check changes", async () => {
  const entry = "lib/content/assemble/check-content.ts";
  expect(await listUncovered(entry, contentCheckerFolders)).toEqual([]);

  const { root, write } = smallCourse();
  const all = await countRendered(root);
  write({ "lib/contract/new.ts": "" });
  expect(await countRendered(root)).toBe(all);
});
