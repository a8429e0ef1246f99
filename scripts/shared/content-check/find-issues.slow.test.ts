/** Each check here has new files and a new cache in memory, as a new process has. */
import path from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { projectRoot } from "@/lib/content/files/root";
import { formatIssue } from "@/lib/content/issues/issue";
import { stampedProject } from "@/lib/content/testing/stamped";
import { temporaryProject } from "@/lib/content/testing/temporary-project";
import { readText } from "@/lib/files";
import { walkSeeds } from "@/tests/helpers/walk-seeds";
import { wholeContent } from "../../build-tools/check-all-content";
import { openContent } from "../../build-tools/saved-content";
import { findIssues } from "./find-issues";
import { openChecks } from "./saved-checks";

const work = vi.hoisted(() => ({ renders: 0, proofs: 0 }));

// In the small course, each of these two files stands for the code of a rule.
const rendererCode = "lib/content/compile/render.ts";
const proverCode = "scripts/shared/content-check/replay/output.ts";
const isStrict = (code: string) => readText(path.join(projectRoot(), code)) === "strict";

vi.mock("../../build-tools/render-text", () => ({
  textRenderer: async () => () => {
    work.renders++;
    if (isStrict(rendererCode)) throw new Error("a new rule");
  },
}));
vi.mock("./replay/output", () => ({
  matchesExactly(shown: string, output: string) {
    work.proofs++;
    return shown === output && !isStrict(proverCode);
  },
}));

/** Each of these gives the course an error or a warning. */
const edits = [
  ...(["link", "link's heading", "term's id", "term's heading", "lab's hint", "answer"] as const),
  ...(["shared component", "platform's code", "lab's code", "scene", "track"] as const),
  ...(["deleted image", "deleted lesson", "renamed folder", "renamed text"] as const),
  ...([
    "added file",
    "added module",
    "added lab module",
    "renderer's code",
    "prover's code",
  ] as const),
];
type Edit = (typeof edits)[number];
type Files = Record<string, string>;

function courseWith(made: readonly Edit[], prose = ""): Files {
  const pick = <T>(edit: Edit, edited: T, original: T) => (made.includes(edit) ? edited : original);
  const good = stampedProject();
  const notes = `content/basics/${pick("renamed folder", "remarks", "notes")}`;
  const target = `content/basics/target/${pick("renamed text", "english", "en")}.mdx`;

  return {
    ...good,
    "content/course.yaml": `${good["content/course.yaml"]}      - id: notes
      - id: target
languages: [en]
tracks:
  - { id: short, title: Short, audience: Everybody., steps: [{ lesson: ${pick("track", "nodes", "notes")} }] }\n`,
    "content/glossary.yaml": `${good["content/glossary.yaml"]}  - id: ${pick("term's id", "ring", "circle")}
    term: circle
    definition: It is round.
    explainedIn: "notes#${pick("term's heading", "squares", "circles")}"\n`,
    [`${notes}/en.mdx`]: `# Notes

import Counter from "../../counter";

## Circles {#circles}

See [a part](lesson:${pick("link", "tagret", "target")}#part). ${prose}

<Counter />

<Scene name="loop-lab/turn" caption="A turn" />

![A line](line.svg)

<Predict id="size" kind="number" answer="${pick("answer", 3, 2)}" run="count">

How many?

~~~text
2
~~~

</Predict>\n`,
    [`${notes}/predictions.ts`]: `import { size } from "../../../labs/loop-lab/solution/size";
      export const count = () => size;`,
    ...pick<Files>(
      "deleted image",
      {},
      {
        [`${notes}/line.svg`]: `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>`,
      },
    ),
    ...pick<Files>(
      "deleted lesson",
      {},
      {
        [target]: `# Target\n\n## Part {#${pick("link's heading", "piece", "part")}}\n\nA <Term id="circle">circle</Term>.`,
      },
    ),
    ...pick<Files>("added file", { "content/basics/target/draft.txt": "Unused." }, {}),
    "content/counter/index.tsx": `import { unit } from "@/lib/unit";
      export default () => <button>{unit}</button${pick("shared component", "", ">")};`,
    // The lesson's import then leads to this file.
    ...pick<Files>("added module", { "content/counter.tsx": "export const other = 1;" }, {}),
    "lib/unit.ts": `export const ${pick("platform's code", "measure", "unit")} = "m";`,
    "labs/loop-lab/hints/en.mdx": `## Nudge\n\nRead [this](lesson:${pick("lab's hint", "none", "target")}).`,
    "labs/loop-lab/solution/size/index.ts": `export const size = ${pick("lab's code", 5, 2)};`,
    ...pick<Files>(
      "added lab module",
      { "labs/loop-lab/solution/size.ts": "export const size = 7;" },
      {},
    ),
    "labs/loop-lab/solution/label.ts": `export const label = ${pick("scene", "null", '"A"')};`,
    "labs/loop-lab/scenes/turn.ts": `import { label } from "../solution/label";
      export default { layout: ["a"], places: { a: { kind: "set", label } },
        run({ show }) { show("Start"); show("End"); } };`,
    [rendererCode]: pick("renderer's code", "strict", "lenient"),
    [proverCode]: pick("prover's code", "strict", "lenient"),
  };
}

beforeEach(() => void vi.stubEnv("CI", ""));
afterEach(() => void vi.unstubAllEnvs());

function smallCourse(made: readonly Edit[] = []) {
  let files = courseWith(made);
  const { root, write } = temporaryProject(files);

  function edit(edits: readonly Edit[], prose?: string): void {
    const next = courseWith(edits, prose);
    for (const file of Object.keys({ ...files, ...next }))
      if (files[file] !== next[file]) write({ [file]: next[file] ?? null });
    files = next;
  }

  async function check(named: readonly string[] = []) {
    vi.stubEnv("RECONCILE_ROOT", root);
    const { issues, ...rest } = await findIssues(openChecks(root), named, ["simulated"]);
    return { ...rest, issues: issues.map((issue) => formatIssue(issue).replaceAll(root, "")) };
  }

  async function build(): Promise<void> {
    vi.stubEnv("RECONCILE_ROOT", root);
    const { files, results } = openContent(root);
    await wholeContent(files);
    results.removeUnused();
  }

  return { edit, check, build };
}

async function countWork(check: () => Promise<unknown>): Promise<typeof work> {
  Object.assign(work, { renders: 0, proofs: 0 });
  await check();
  return { ...work };
}

test.each(walkSeeds(1))("after each edit of walk %i, a check equals a first one", async (seed) => {
  const sample = <T>(values: fc.Arbitrary<T>, numRuns: number) =>
    fc.sample(values, { seed, numRuns });
  const [order = []] = await sample(
    fc.shuffledSubarray([...edits], { minLength: edits.length }),
    1,
  );
  const chances = await sample(
    fc.record({ builds: fc.boolean(), adds: fc.boolean() }),
    edits.length,
  );
  const ids = await sample(fc.constantFrom("notes", "target", "loop-lab"), edits.length);
  const course = smallCourse();
  const sound = await course.check();
  expect(sound.issues.filter((line) => line.includes(" error "))).toEqual([]);

  async function compare(made: readonly Edit[], named: readonly string[]) {
    course.edit(made);
    const found = await course.check(named);
    expect(found, `${made.join(", ")}: ${named.join()}`).toEqual(
      await smallCourse(made).check(named),
    );
    return found;
  }

  // No result with an error is saved, so the walk keeps returning to a course without one.
  for (const [index, edit] of order.entries()) {
    const { builds, adds } = chances[index]!;
    const named = [ids[index]!];
    await course.check(named);
    if (builds) await course.build();

    await compare([edit], named);
    expect(await compare([edit], []), edit).not.toEqual(sound);
    if (adds) await compare([edit, order.at(index - 1)!], []);

    course.edit([]);
    expect(await course.check(), `${edit}, undone`).toEqual(sound);
  }
});

test("a check redoes only what an edit affects, also after a build, and CI redoes everything", async () => {
  const { edit, check, build } = smallCourse();
  const all = await countWork(check);
  expect(all.proofs).toBe(1);
  await build();
  expect(await countWork(check)).toEqual({ renders: 0, proofs: 0 });

  edit([], "One more sentence.");
  expect(await countWork(check)).toEqual({ renders: 1, proofs: 0 });
  expect(await countWork(() => check(["notes"]))).toEqual({ renders: 0, proofs: 0 });

  vi.stubEnv("CI", "true");
  expect(await countWork(check)).toEqual(all);
});
