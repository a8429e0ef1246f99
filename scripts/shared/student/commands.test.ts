import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { beforeEach, expect, it, vi } from "vitest";
import { memoryFiles } from "@/lib/content/files/files";
import { readLabKit, type LabKit } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { passesOf } from "@/lib/contract/testing";
import { goalsFile } from "@/lib/student-folder/lab-files";
import { status, submit } from "./commands";
import { fetchGoals } from "./goals";
import { writeLab } from "./lab-folder";
import { Refusal } from "./messages";
import { ask } from "./site";
import { Terminal } from "./terminal";

vi.mock("./site", () => {
  const readLogin = () => ({ site: "", token: "t" });
  return { savedLogin: readLogin, requireLogin: readLogin, ask: vi.fn() };
});

const title = { en: "Sum", zh: "求和" };
const manifest = {
  id: "sum",
  title,
  files: [{ path: "sum.ts" }],
  starter: { "sum.ts": "" },
  translated: { zh: {} },
  groups: [{ id: "sum", title }],
  tests: [{ id: "sum.adds", group: "sum", title }],
  bundles: { visible: "visible.js" },
} as unknown as LabManifest;
const testText = '\nit("adds", () => {});\n';

/** Makes the kit of a Vitest lab that has no hints. */
function createKit(testFile: string): Promise<LabKit> {
  const files = memoryFiles({
    "build/api/reconcile-api.d.ts": "",
    "build/labs/sum/visible.js": "",
    "build/labs/sum/tests.json": JSON.stringify({
      files: [{ path: testFile, text: testText }],
      ranges: [],
      declarations: { "sum.adds": { path: testFile, line: 2 } },
    }),
  });
  return readLabKit(files, manifest, "en");
}

const kit = await createKit("sum.test.ts");
const options = { site: "" };
let folder: string;
const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "reconcile lab "));
  writeLab(folder, kit, options);
  return () => {
    vi.restoreAllMocks();
    vi.unstubAllEnvs();
    process.exitCode = undefined;
    rmSync(folder, { recursive: true });
  };
});

/** @returns the standard output */
async function submitWithVerdict(verdict: string, json = false): Promise<string> {
  const tests = [{ id: "sum.adds", group: "sum", status: verdict, logs: [] }];
  vi.mocked(ask).mockResolvedValue({
    ...kit,
    goals: [],
    lineage: {},
    submission: { report: { verdict, tests, seed: 1 } },
  });
  const log = vi.spyOn(console, "log").mockClear().mockReturnValue();
  vi.spyOn(console, "error").mockReturnValue();
  await submit(new Terminal("en", json), folder);
  return log.mock.calls.join("\n");
}

it("says that the server recorded a pass, but not after a failure or in JSON", async () => {
  expect(await submitWithVerdict("passed")).toMatch(/verified and recorded your pass\.$/);
  expect(await submitWithVerdict("failed")).not.toContain("recorded");
  expect(JSON.parse(await submitWithVerdict("passed", true))).toMatchObject({ verdict: "passed" });
});

it("ticks a lab that one submission passed, and explains stages from different runs", async () => {
  const labs = ["one", "two"].map((id) => ({ id, title: id, stages: [{ id: "a" }, { id: "b" }] }));
  const evidence = passesOf({ verified: ["one", "two/a", "two/b"] });
  vi.mocked(ask).mockResolvedValue({ viewer: { name: "Ada" }, evidence, labs });
  const log = vi.spyOn(console, "log").mockReturnValue();
  await status(new Terminal("en", false));
  expect(log.mock.calls.join("\n")).toMatch(/✓ one.*\n.*· two.*\n.*in different runs/);
});

it("shows no points if the site does not send the current ones", async () => {
  const assignment = { id: "a", points: { score: 0, maximum: 15 }, isSettled: false };
  const goals = [{ kind: "assignment", stages: ["sum"], assignment }];
  writeFileSync(path.join(folder, goalsFile), JSON.stringify(goals));
  vi.mocked(ask).mockRejectedValue(new Refusal(title));
  const [goal] = await fetchGoals({ site: "", token: "t" }, folder, manifest);
  expect(goal).toMatchObject({ stages: ["sum"], assignment: { id: "a", points: undefined } });
});

it("points to a copy of the failed test, and removes the copy when the lab does", async () => {
  const copy = path.join(".reconcile", "visible-tests", "sum.test.ts");
  // The launcher leaves the folder in which the student typed the command.
  vi.stubEnv("INIT_CWD", folder);
  expect(await submitWithVerdict("failed")).toContain(` ${copy}:2`);
  expect(read(copy)).toBe(testText);
  writeLab(folder, await createKit("求和 2.spec.js"), options);
  expect(existsSync(path.join(folder, copy))).toBe(false);
});

it("refuses a test file whose name leads out of its folder", async () => {
  const unsafe = await createKit("../../sum.ts");
  expect(() => writeLab(folder, unsafe, options)).toThrow("invalid name");
  expect(read("sum.ts")).toBe("");
});

it("mentions HINTS.md only if the lab has hints", () => {
  expect(read("INSTRUCTIONS.md")).not.toContain("HINTS.md");
  writeLab(folder, { ...kit, hints: "Add them." }, options);
  expect(read("INSTRUCTIONS.md")).toContain("HINTS.md");
});
