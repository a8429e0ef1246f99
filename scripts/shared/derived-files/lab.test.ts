import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { transform } from "esbuild";
import { afterEach, beforeEach, expect, it } from "vitest";
import { derivedFiles, staleFiles, writeDerived } from "./lab";

const lab = {
  id: "queue",
  files: [
    { path: "queue.ts" },
    { path: "heap.ts", readonly: true },
    { path: "server.ts", readonly: true, from: "queue/solution" },
    { path: "indexer.ts", readonly: true, from: "informer/solution" },
  ],
};
let folder: string;
const textOf = (file: string) => readFileSync(path.join(folder, file), "utf8");

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "reconcile-generate-"));
  mkdirSync(path.join(folder, "solution"));
  writeFileSync(path.join(folder, "solution", "server.ts"), "export class Server {}\n");
});
afterEach(() => rmSync(folder, { recursive: true }));

it("makes solution/ whole: all modules by name, and given files from where their text stands", () => {
  expect(writeDerived(folder, lab)).toEqual([
    "solution/index.ts",
    "solution/heap.ts",
    "solution/indexer.ts",
  ]);
  expect(textOf("solution/index.ts").split("\n").slice(1)).toEqual([
    'export * as queue from "./queue";',
    'export * as heap from "./heap";',
    'export * as server from "./server";',
    'export * as indexer from "./indexer";',
    "",
  ]);
  expect(textOf("solution/heap.ts")).toBe('export * from "../starter/heap";\n');
  expect(textOf("solution/indexer.ts")).toBe('export * from "../../informer/solution/indexer";\n');
  expect(textOf("solution/server.ts")).toBe("export class Server {}\n");
});

it("notices what lab.ts says no longer, and leaves alone what was written by hand", () => {
  writeDerived(folder, lab);
  expect(staleFiles(folder, lab).size).toBe(0);
  const fewer = { ...lab, files: lab.files.slice(0, 3) };
  expect([...staleFiles(folder, fewer).keys()]).toEqual([
    "solution/index.ts",
    "solution/indexer.ts",
  ]);
  writeDerived(folder, fewer);
  expect(() => textOf("solution/indexer.ts")).toThrow(/ENOENT/);
  expect(textOf("solution/server.ts")).toBe("export class Server {}\n");
});

it("writes the types that tests share once the lab has behaviours/, and restores them after an edit", () => {
  writeDerived(folder, lab);
  mkdirSync(path.join(folder, "behaviours"));
  expect(writeDerived(folder, lab)).toEqual(["behaviours/student.ts"]);
  expect(textOf("behaviours/student.ts")).toContain("export type Modules = typeof solution;");
  const edited = `${textOf("behaviours/student.ts")}export const extra = 1;\n`;
  writeFileSync(path.join(folder, "behaviours/student.ts"), edited);
  expect([...staleFiles(folder, lab).keys()]).toEqual(["behaviours/student.ts"]);
});

it.each(["behaviours/student.ts", "solution/index.ts"])(
  "reports a hand-written %s, and does not overwrite it",
  (file) => {
    mkdirSync(path.join(folder, "behaviours"));
    writeFileSync(path.join(folder, file), "export const mine = 1;\n");
    expect([...staleFiles(folder, lab).keys()]).toContain(file);
    expect(() => writeDerived(folder, lab)).toThrow(`${file} is written by hand`);
    expect(textOf(file)).toBe("export const mine = 1;\n");
  },
);

it("generates no index if students write a file of that name", () => {
  expect(derivedFiles({ id: "sample", files: [{ path: "index.ts" }] })).toEqual({});
});

it("exports each module under its file's name, also if that is no identifier", async () => {
  const files = ["queue.ts", "ring-buffer.ts", "grades.service.ts"].map((path) => ({ path }));
  const index = derivedFiles({ id: "sample", files })["solution/index.ts"]!;
  await transform(index, { loader: "ts" });
  expect(index).toContain('export * as queue from "./queue";');
  expect(index).toContain('export * as "ring-buffer" from "./ring-buffer";');
});
