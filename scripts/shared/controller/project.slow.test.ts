/** A new controller project passes its own tests, and those catch the usual mistakes. */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { compilerOutput } from "../../commands/check/types";
import { root } from "../built-labs";
import { Terminal } from "../student/terminal";
import { newProject } from "./new-project";
import { testProject } from "./test-project";

const home = mkdtempSync(path.join(tmpdir(), "reconcile controller "));
afterAll(() => rmSync(home, { recursive: true }));
const terminal = new Terminal("en", false);
const original = path.join(home, "original");
await newProject(terminal, original);

async function test(folder: string, options: object = {}) {
  const lines: string[] = [];
  const log = vi.spyOn(console, "log").mockImplementation((line: string) => void lines.push(line));
  try {
    await testProject(terminal, folder, options);
    return { code: process.exitCode, output: lines.join("\n") };
  } finally {
    log.mockRestore();
    process.exitCode = undefined;
  }
}

type Edit = readonly [from: string | RegExp, to: string];

function changed(file: string, ...edits: Edit[]): string {
  const folder = mkdtempSync(path.join(home, "changed"));
  cpSync(original, folder, { recursive: true });
  let text = readFileSync(path.join(folder, file), "utf8");
  for (const [from, to] of edits) {
    expect(text).toMatch(from);
    text = text.replace(from, to);
  }
  writeFileSync(path.join(folder, file), text);
  return folder;
}

it("passes its tests", async () => {
  const { code, output } = await test(original);
  expect(output).toContain("7 of 7 tests passed, in 217 runs.");
  expect(code).toBe(0);
});

it("passes its type check, with Node's newer built-ins", async () => {
  const folder = changed("main.ts", [/$/, "Promise.withResolvers(); new Map().getOrInsert(1, 2);"]);
  symlinkSync(path.join(root, "node_modules"), path.join(folder, "node_modules"), "junction");
  expect(await compilerOutput(folder)).toBe("");
});

const addFinalizer = /if \(!finalizers.includes\(finalizer\)\)\s+page = .*/;
const plain = "Failed without any faults";
const seeded = "Failed with the faults of seed";

it.each<[mistake: string, only: string, says: string, file: string, ...edits: Edit[]]>([
  ["no retry", "repairs", seeded, "main.ts", ["queue.addRateLimited(name);", ""]],
  ["no done", "follows edits", plain, "main.ts", ["queue.done(name);", ""]],
  ["a missing right", "publishes", "→ 403", "main.ts", ['"pages/status", ', ""]],
  ["no watch on owned objects", "repairs", plain, "main.ts", ["name.endsWith(suffix)", "false"]],
  [
    "no tombstones",
    "repairs",
    seeded,
    "main.ts",
    ["nameIn(deletionHandlingMetaNamespaceKeyFunc(object))", "object.metadata.name"],
  ],
  ["no finalizer", "while it is stopped", plain, "reconcile.ts", [addFinalizer, ""]],
  [
    "the finalizer is added late",
    "any moment",
    "deep-equal",
    "reconcile.ts",
    [/(if \(!finalizers.includes\(finalizer\)\)\s+page = .*)([^]*?)(const problem)/, "$2$1$3"],
  ],
  [
    "the finalizer is removed early",
    "while it is stopped",
    seeded,
    "reconcile.ts",
    [/(await setEntry\(context, name, null\);)([^]*?)(return;)/, "$2$1$3"],
  ],
  [
    "cleanup trusts the cache",
    "any moment",
    seeded,
    "reconcile.ts",
    [/await setEntry.*null/, "if (context.cachedConfigMap(contentsName)?.data?.[name]) $&"],
  ],
  ["all finalizers are removed", "other", plain, "reconcile.ts", ["page, others", "page, []"]],
  ["no owner check", "does not own", plain, "reconcile.ts", [/!isControlledBy\(.*?\)/, "false"]],
  [
    "the cache is modified",
    "repairs",
    seeded,
    "reconcile.ts",
    ["{ ...existing, data }", "Object.assign(existing, { data })"],
  ],
  [
    "the status changes on every pass",
    "publishes",
    "never stops writing",
    "reconcile.ts",
    ["message: problem ??", "message: page.metadata.resourceVersion ??"],
  ],
])("catches the mistake: %s", async (_mistake, only, says, file, ...edits) => {
  const { code, output } = await test(changed(file, ...edits), { only });
  expect(output).toContain(says);
  expect(code).toBe(1);
});

const createPage = "configMaps.create(newConfigMap({ name, ownerReferences }, data))";

it("passes a controller that creates with server-side apply", async () => {
  const apply = `configMaps.patch(name, "application/apply-patch+yaml", newConfigMap({ name, ownerReferences }, data), { fieldManager: "pages" })`;
  const { output } = await test(changed("reconcile.ts", [createPage, apply]), { only: "repairs" });
  expect(output).toContain("1 of 1 tests passed");
});

it("names a resource that the server lacks, also if the test passes", async () => {
  const probe = `await cluster.resource({ group: "other.io", version: "v1", resource: "things" }).get("a").catch(String);`;
  const folder = changed("tests.ts", [/await cluster\.settle\(\);/, `${probe} $&`]);
  const { output } = await test(folder, { seed: 0 });
  expect(output).toContain("does not simulate things (other.io/v1)");
});

it("replays a failure exactly, with the command that it prints", async () => {
  const folder = changed("main.ts", ["queue.addRateLimited(name);", ""]);
  const found = await test(folder, { only: "repairs" });
  const [, only = "", seed = ""] = /npm test -- --only "(.*)" --seed (\d+)/.exec(found.output)!;
  const replayed = await test(folder, { only, seed: Number(seed) });
  const details = (output: string) => output.split("\n").slice(2, -1).join("\n");
  expect(details(found.output)).toMatch(/ ! [^]*tests\.ts:\d+/);
  expect(replayed.output).toContain(details(found.output));
});

it("explains wrong arguments, and overwrites nothing", async () => {
  await expect(test(original, { only: "nothing" })).rejects.toThrow("  publishes pages");
  await expect(test(original, { watch: "" })).rejects.toThrow("only the options");
  await expect(test(changed("tests.ts", ["export const", "const"]))).rejects.toThrow("must export");
  await expect(newProject(terminal, original)).rejects.toThrow("is not empty");
});

it("keeps kubeconfigs out of git", () => {
  expect(readFileSync(path.join(original, ".gitignore"), "utf8").split("\n")).toEqual(
    expect.arrayContaining(["kubeconfig", "*.kubeconfig", ".reconcile/"]),
  );
});

it("has scripts that find this installation", () => {
  const { scripts } = JSON.parse(readFileSync(path.join(original, "package.json"), "utf8")) as {
    scripts: { test: string };
  };
  const [, launcher = ""] = /^node "(.*)" test$/.exec(scripts.test)!;
  expect(path.resolve(original, launcher)).toBe(path.join(root, "scripts", "reconcile.mjs"));
});
