/** Copying is judged on the assigned part. Both stages of this lab are in one file. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { mapStages } from "@/lib/grader/publish/stages/stage-lines";
import { onSqlite } from "@/tests/helpers/databases";
import { actions } from "../actions";
import { getGradebook } from "../scoring/gradebook";
import { prepareCodeMatcher } from "../scoring/reference-share";
import { attempt, catalogOf, enroll, lab, newClass } from "../testing";
import { compareAttempts, findSimilar } from "./similarity";

const databases = onSqlite();

/** Unrelated pieces of code. Their imports would match each other. */
const [reference1, reference2, own1, own2, own3, own4] = [
  "workqueue/solution/queue.ts",
  "scheduler/solution/select_host.ts",
  "informer/solution/indexer.ts",
  "scheduler/solution/fit_error.ts",
  "raft-log/solution/kv.ts",
  "admission-chain/solution/rules.ts",
].map((file) =>
  readFileSync(`labs/${file}`, "utf8").replace(/^import [^;]*;|\/\*[^]*?\*\/|\/\/.*/gm, ""),
);

/** The second stage's code is in a helper. */
function write(first = "", second = ""): string {
  return `/** Stage 1. */\nfunction add() {${first}}\n/** Stage 2. */\nfunction take() { help(); }\nfunction help() {${second}}`;
}

const starter = { "queue.ts": write().replace(/\nfunction help.*/, "") };
const secondUnwritten = { "two.a": "" };

const unmarked = { "queue.ts": starter["queue.ts"].replace(/\/\*.*\n/g, "") };

it("finds the same fingerprints in a file, whichever code it has read before", () => {
  const queue = { ...lab, starter };
  const references = [{ "queue.ts": write(reference1, reference2) }];
  const create = prepareCodeMatcher(queue, { references, texts: [], stageMap: {} });
  const match = create();
  const texts = [
    write(own1),
    write(own1),
    write(own1, reference2),
    starter["queue.ts"],
    write(own1),
  ];

  const found = texts.map((text) => match({ "queue.ts": text }));
  expect(found).toEqual(texts.map((text) => create()({ "queue.ts": text })));
  expect(found.map((prints) => prints.length > 0)).toEqual([true, true, true, false, true]);
});

async function setUp(texts: string[] = [], files = starter) {
  const queue = { ...lab, starter: files };
  const references = [{ "queue.ts": write(reference1, reference2) }];
  const match = prepareCodeMatcher(queue, {
    references,
    texts,
    stageMap: mapStages(queue, references[0]!),
  })();
  const site = { catalog: catalogOf(queue), loadCodeMatcher: async () => match };
  const teacher = { ...(await newClass(await databases.fresh())), ...site };
  const due = "2020-02-01T00:00";
  const first = await actions.assign(teacher, { item: "stage:queue:one", due });
  const second = await actions.assign(teacher, { item: "stage:queue:two", due });

  /** A new student submits the first part, and then the second, if they have code for it. */
  async function submit(firstCode?: string, secondCode?: string): Promise<string> {
    const student = await enroll(teacher);
    const id = await attempt(student, "2020-01-01", secondUnwritten, { source: write(firstCode) });
    if (secondCode === undefined) return id;
    return attempt(student, "2020-01-08", {}, { source: write(firstCode, secondCode) });
  }

  async function readFlags(): Promise<unknown[]> {
    const { assignments, rows } = await getGradebook(teacher);
    const columns = [first, second].map(({ id }) =>
      assignments.findIndex((each) => each.id === id),
    );
    return columns.map((index) => rows[0]!.results[index]?.mostlyReference);
  }

  return { teacher, first: first.id, second: second.id, submit, readFlags };
}

it("flags the reference in a later part, after a longer part of the student's own", async () => {
  const { teacher, second, submit, readFlags } = await setUp();
  const attemptId = await submit(own1, reference2);

  expect(await readFlags()).toEqual([false, true]);
  expect((await findSimilar(teacher, second)).likeReference).toMatchObject([{ attemptId }]);
});

it("does not flag a later part for the reference in an earlier one", async () => {
  const { submit, readFlags } = await setUp();
  await submit(reference1, own2);

  expect(await readFlags()).toEqual([true, false]);
});

it("lists a pair for a copied later part, and marks only that part's lines", async () => {
  const { teacher, first, second, submit } = await setUp();
  const a = await submit(own1, own2);
  const b = await submit(own3, own2);

  expect((await findSimilar(teacher, first)).pairs).toEqual([]);
  expect((await findSimilar(teacher, second)).pairs).toMatchObject([{ share: 1 }]);
  const [ofFirst] = await compareAttempts(teacher, a, b, first);
  const [ofSecond] = await compareAttempts(teacher, a, b, second);
  const helperLine = write(own1).split("\n").length;
  expect(ofFirst!.files[0]!.marked.filter((line) => line >= helperLine)).toEqual([]);
  expect(Math.min(...ofSecond!.files[0]!.marked)).toBeGreaterThanOrEqual(helperLine);
  expect(ofSecond!.files[0]!.marked.length).toBeGreaterThan(10);
});

it("lists no pair for a later part when only the earlier one is shared", async () => {
  const { teacher, first, second, submit } = await setUp();
  await submit(own1, own2);
  await submit(own1, own4);
  await submit(own1);

  expect((await findSimilar(teacher, first)).pairs).toHaveLength(3);
  expect(await findSimilar(teacher, second)).toMatchObject({
    compared: 2,
    tooShort: [expect.objectContaining({ attemptId: expect.any(String) })],
    pairs: [],
  });
  expect((await findSimilar(teacher, second, { isWholeLab: true })).pairs).not.toEqual([]);
});

it("cannot compare code from the hints, also where it is the reference's", async () => {
  const hint = (code?: string) => `## Nearly the whole answer\n\n\`\`\`ts\n${code}\n\`\`\`\n`;
  const { teacher, first, second, submit, readFlags } = await setUp([hint(own1), hint(reference2)]);
  await submit(own1, reference2);
  await submit(own1, reference2);

  expect(await readFlags()).toEqual([false, false]);
  for (const id of [first, second]) {
    const nothing = {
      compared: 0,
      tooShort: [expect.anything(), expect.anything()],
      pairs: [],
      likeReference: [],
      sharedFiles: [],
      hasBrokenTexts: false,
      isPart: true,
    };
    expect(await findSimilar(teacher, id)).toEqual(nothing);
  }
});

it("says when broken texts prevent a comparison, and flags a copy after their repair", async () => {
  const { teacher, first, submit, readFlags } = await setUp();
  await submit(reference1);
  const broken = { ...teacher, loadCodeMatcher: async () => undefined };

  expect(await findSimilar(broken, first)).toMatchObject({ compared: 0, hasBrokenTexts: true });
  expect(await readFlags()).toEqual([true, false]);
});

it("compares a file that marks no stages for each of its stages, and names it", async () => {
  const { teacher, second, submit, readFlags } = await setUp([], unmarked);
  const attemptId = await submit("", reference2);
  await submit(own1, own2);

  expect((await readFlags())[1]).toBe(true);
  expect(await findSimilar(teacher, second)).toMatchObject({
    compared: 2,
    tooShort: [],
    likeReference: [{ attemptId }],
    sharedFiles: ["queue.ts"],
  });
  const whole = await actions.assign(teacher, { item: "lab:queue" });
  expect((await findSimilar(teacher, whole.id)).sharedFiles).toEqual([]);
});
