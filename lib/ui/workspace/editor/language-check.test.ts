import ts from "typescript";
import { expect, test } from "vitest";
import { globalTypes } from "@/lib/grader/compile/global-types";
import { typeCheckOptions } from "@/lib/grader/compile/options";
import { checkLanguage } from "./language-check";

const files: Record<string, string> = { "/globals.d.ts": globalTypes, "/a.ts": "" };
const read = (name: string): string | undefined => files[name] ?? ts.sys.readFile(name);
const service = ts.createLanguageService({
  getCompilationSettings: () => typeCheckOptions,
  getScriptFileNames: () => Object.keys(files),
  getScriptVersion: (name) => files[name] ?? "",
  getScriptSnapshot: (name) => ts.ScriptSnapshot.fromString(read(name) ?? ""),
  getCurrentDirectory: () => "/",
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  readFile: read,
  fileExists: (name) => read(name) !== undefined,
});

async function problems(text: string, missing: string[] = []): Promise<unknown[]> {
  files["/a.ts"] = text;
  const file = {
    text,
    definitionsAt: async (at: number) => service.getDefinitionAtPosition("/a.ts", at),
  };
  const found = await checkLanguage(file, service.getSemanticDiagnostics("/a.ts"), missing, "en");
  return found.map(({ messageText }) => messageText);
}

test.each([
  "Object.groupBy([1], String); Promise.withResolvers(); Promise.try(() => 1); Array.fromAsync([])",
  "new Set().union(new Set()).values().map(String); new Map().getOrInsert(1, 2); Iterator.zip([[1]])",
  "using a = { [Symbol.dispose]() {} }; queueMicrotask(() => structuredClone(a))",
  "const clock = { now: () => 1 }, process = 'Date.now()'; new Date(clock.now()); // Math.random()",
  "let a: Date | Function; typeof Intl; /a/.exec('a')?.input",
  "const all = ['a'], rest: string[] = []; for (let i = 0; i < all.length; i++) rest.push(all[i])",
])("%s has no problem", async (code) => expect(await problems(code)).toEqual([]));

test.each([
  "Date.now()",
  "new Date()",
  "Temporal.Now.instant()",
  "new Date(0).toTemporalInstant()",
  "Math.random()",
  "Math.hypot(1)",
  "new Intl.Collator()",
  "new WeakRef({})",
  "eval('')",
  "new Function('')",
  "RegExp.$1",
  "new URL('')",
  "process.env",
  "document.title",
  "Error.captureStackTrace({})",
  "[...atob('')]",
  "import fs from 'node:fs'",
])("%s is marked and explained", async (code) => {
  expect(await problems(code)).toEqual([expect.stringContaining("is not available in a lab")]);
});

test.each([
  ["new Set().union(new Set())", "Set.prototype.union"],
  ["[1].map(String).values().map(String)", "Iterator.prototype.map"],
  ["Object.groupBy([1], String)", "Object.groupBy"],
  ["new Map().getOrInsert(1, 2)", "Map.prototype.getOrInsert"],
  ["RegExp.escape('a')", "RegExp.escape"],
  ["Uint8Array.fromHex('00')", "Uint8Array.fromHex"],
])("%s is marked in a browser that lacks it", async (code, feature) => {
  expect(await problems(code, [feature])).toEqual([expect.stringContaining(`lacks ${feature}`)]);
});
