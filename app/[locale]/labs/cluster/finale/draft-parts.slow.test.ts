import { expect, it, vi } from "vitest";
import { listOwnFiles, packPartialSolution } from "@/cluster/ui/store/partial-solution-files";
import { compile } from "@/lib/grader/compile";
import type { ClusterUrls } from "../services.client";
import { compileDrafts } from "./draft-parts.client";

const browser = vi.hoisted(() => ({ draft: undefined as object | undefined }));
vi.mock("../passing-files.client", () => ({ loadDraft: async () => browser.draft }));
vi.mock("../open-worker.client", () => ({
  openCompiler: () => ({
    call: async ({ files, lab }: { files: never; lab: never }) => compile(files, lab),
    close() {},
  }),
}));

const stub = (name: string) =>
  `export function ${name}() {\n  throw new Error("not written yet: ${name}");\n}\n`;
const starter = { "a.ts": stub("a"), "b.ts": stub("b") };
const lab = {
  files: [{ path: "a.ts" }, { path: "b.ts" }],
  groups: [{ id: "a" }],
  starter: {},
  api: [],
};
const served: Record<string, object> = {
  "/now/labs.json": { queue: lab },
  "/now/starters/queue.json": starter,
};
const passing = { ...starter, "a.ts": "export const a = () => 1;" };
const finished = { queue: packPartialSolution({ own: ["a.ts"], files: passing }) };

function compileWith(draft: object | undefined) {
  vi.stubGlobal("fetch", async (url: string) => Response.json(served[url]));
  browser.draft = draft;
  return compileDrafts({ assets: "/now" } as ClusterUrls, ["queue", "absent"], finished);
}

it("runs a changed file in place of the finished one, and no file with a stub", async () => {
  const draft = { "a.ts": "export const a = () => 2;", "b.ts": `${stub("b")} const begun = (;` };
  const { own, files, errors } = await compileWith(draft);
  expect(own.queue).toMatchObject([{ id: "a", code: expect.stringContaining("=> 2") }]);
  expect([listOwnFiles(files.queue), errors]).toEqual([["a.ts"], []]);
});

it.each([undefined, starter, passing])("leaves out a draft with no new code", async (draft) => {
  expect(await compileWith(draft)).toEqual({ own: {}, files: {}, errors: [] });
});

it("says where a draft doesn't compile", async () => {
  const { own, errors } = await compileWith({ ...starter, "a.ts": "\nexport const a = (;" });
  expect(own).toEqual({});
  expect(errors).toMatchObject([{ lab: "queue", at: { file: "a.ts", line: 2 } }]);
});
