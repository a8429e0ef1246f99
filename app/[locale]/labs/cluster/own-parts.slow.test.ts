import { beforeEach, expect, it, vi } from "vitest";
import { listOwnFiles } from "@/cluster/ui/store/partial-solution-files";
import { passesOf } from "@/lib/contract/testing";
import { compile } from "@/lib/grader/compile";
import { ownParts } from "./own-parts.client";
import type { ClusterUrls } from "./services.client";

const browser = vi.hoisted(() => ({
  reader: { evidence: {} },
  submission: undefined as object | undefined,
  run: undefined as object | undefined,
  mix: undefined as object | undefined,
  draft: {} as Record<string, string>,
}));
vi.mock("@/lib/progress/client/reader", () => ({
  knownProgress: async () => ({}),
  currentReader: () => browser.reader,
}));
vi.mock("@/lib/progress/client/runs", () => ({
  loadPartialSolution: async () => browser.mix,
  loadRejection: async () => undefined,
}));
vi.mock("./passing-files.client", () => ({
  loadLastRun: async () => browser.run,
  findFurthestSubmission: async () => browser.submission,
  loadDraft: async () => browser.draft,
  passingFiles: async () => ({ files: browser.draft, origin: "draft" }),
}));
vi.mock("./open-worker.client", () => ({
  openCompiler: () => ({
    call: async ({ files, lab }: { files: never; lab: never }) => compile(files, lab),
    close() {},
  }),
}));

const urls = { assets: "/now" } as ClusterUrls;
const stub = (name: string) =>
  `export function ${name}() {\n  throw new Error("not written yet: ${name}");\n}\n`;
const code = (name: string) => `export function ${name}() {\n  return 1;\n}\n`;
const starter = { "a.ts": stub("a"), "b.ts": "export function b() {}\n", "c.ts": stub("c") };
const stages = ["a", "b", "c"];
const lab = {
  files: stages.map((stage) => ({ path: `${stage}.ts`, stage })),
  groups: stages.map((id) => ({ id })),
  milestoneStage: "b",
  starter: {},
  api: [],
};
const served: Record<string, object> = {
  "/now/labs.json": { queue: lab },
  "/now/starters/queue.json": starter,
};

beforeEach(() => {
  vi.stubGlobal("fetch", async (url: string) => Response.json(served[url]));
  browser.reader = { evidence: passesOf({ stages: ["queue/a", "queue/b"] }) };
  browser.submission = undefined;
  browser.run = undefined;
  browser.mix = undefined;
  browser.draft = { "a.ts": code("a"), "b.ts": code("b"), "c.ts": stub("c") };
});

function storePartialSolution(...names: string[]) {
  const files = Object.fromEntries(names.map((name) => [`${name}.ts`, code(name)]));
  browser.mix = { own: Object.keys(files), files: { ...starter, ...files }, assets: urls.assets };
}

/** Where the running files come from, and their paths. */
async function running(trackStages?: Record<string, string[][]>) {
  const { files, origins, unavailable } = await ownParts(urls, ["queue"], {
    runsPartialSolutions: true,
    trackStages,
  });
  return unavailable.length > 0 ? "unavailable" : [origins?.queue, ...listOwnFiles(files.queue)];
}

it("prefers a tested partial solution only if it has all finished files", async () => {
  storePartialSolution("a", "b");
  expect(await running()).toEqual(["mix", "a.ts", "b.ts"]);
  storePartialSolution("a");
  expect(await running()).toEqual(["draft", "a.ts", "b.ts"]);
});

it.each([
  ["passed", ["run", "a.ts", "b.ts"]],
  ["failed", ["draft", "a.ts", "b.ts"]],
])("prefers the last run to an untested edit, if its stages %s", async (status, expected) => {
  const tests = [
    { group: "a", status: "passed" },
    { group: "b", status },
    { group: "c", status: "failed" },
  ];
  browser.run = { files: browser.draft, report: { tests } };
  browser.draft = { ...browser.draft, "a.ts": `${code("a")}// edited` };
  expect(await running()).toEqual(expected);
});

it.each([
  ["was reset", starter["b.ts"]],
  ["does not compile", "export function b( {"],
])("keeps a smaller tested mix if the draft's further file %s", async (_, text) => {
  storePartialSolution("a");
  browser.draft["b.ts"] = text;
  expect(await running()).toEqual(["mix", "a.ts"]);
});

it("runs the files of a track's stages without a tested partial solution, also before the milestone", async () => {
  browser.reader.evidence = passesOf({ stages: ["queue/b"] });
  expect(await running({ queue: [["b"]] })).toEqual(["draft", "b.ts"]);
  expect(await running({ queue: [["b", "c"]] })).toEqual([undefined]);
});

it("runs no file that has a stub or is the starter", async () => {
  browser.draft["a.ts"] =
    `const mine = 1;\n${stub("a").replace("not written yet: ", "尚未实现：")}`;
  expect(await running()).toEqual(["draft", "b.ts"]);
  browser.draft["b.ts"] = `// 注释\n${starter["b.ts"]}`;
  expect(await running()).toBe("unavailable");
});

it("runs the finished files beside an unfinished one that does not compile", async () => {
  browser.draft["c.ts"] = "export function c( {";
  expect(await running()).toEqual(["draft", "a.ts", "b.ts"]);
});

it("runs the finished files of a submission from the student's own editor", async () => {
  browser.reader.evidence = passesOf({ verified: ["queue/a", "queue/b"] });
  browser.submission = { files: browser.draft, status: { done: ["a", "b"] } };
  browser.draft = {};
  expect(await running()).toEqual(["submission", "a.ts", "b.ts"]);
});

it.each([
  ["was passed", ["queue"]],
  ["has all stages done on another device", ["queue/a", "queue/b", "queue/c"]],
])("runs the draft of a lab that %s only if it is complete", async (_, passes) => {
  browser.reader.evidence = passesOf({ stages: passes });
  expect(await running()).toBe("unavailable");
  browser.draft["c.ts"] = code("c");
  expect(await running()).toEqual(["draft", "a.ts", "b.ts", "c.ts"]);
});
