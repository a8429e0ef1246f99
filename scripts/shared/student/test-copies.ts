/** Finds a failed test in the folder's copies of the visible tests. */
import { existsSync } from "node:fs";
import path from "node:path";
import type { LabManifest } from "@/lib/contract/lab";
import {
  type BundlePosition,
  type TestLine,
  testLines,
  type TestSources,
} from "@/lib/contract/test-sources";
import type { Text } from "@/lib/contract/text";
import { readText } from "@/lib/files";
import { copiesFolder, declarationsFile, rangesFile } from "@/lib/student-folder/lab-files";
import { typedPath } from "../typed-path";
import { testsOf } from "./lab-folder";
import { message } from "./messages";

function readJson<Value>(folder: string, file: string): Value | undefined {
  const text = readText(path.join(folder, file));
  return text ? (JSON.parse(text) as Value) : undefined;
}

/** The frames of a sandbox's stack trace that are in the bundle. QuickJS counts columns in bytes. */
function listBundlePositions(bundle: string, stack: string): BundlePosition[] {
  const lines = bundle.split("\n");
  return [...stack.matchAll(/harness\.js:(\d+):(\d+)/g)].map(([, line, column]) => {
    const before = Buffer.from(lines[Number(line) - 1] ?? "").subarray(0, Number(column));
    return [Number(line), before.toString().length];
  });
}

/**
 * Names the lines at which a test failed and starts, as the lab's page does.
 * @param stack the failure's stack trace in the sandbox, if it is known
 */
export function describeTestLines(
  folder: string,
  lab: LabManifest,
  test: string,
  stack = "",
): Text[] {
  const sources = readJson<Parameters<typeof testLines>[0]>(folder, rangesFile);
  const bundle = readText(path.join(testsOf(folder), lab.id, lab.bundles.full)) ?? "";
  const calls = sources ? testLines(sources, listBundlePositions(bundle, stack)) : [];
  const start = readJson<TestSources["declarations"]>(folder, declarationsFile)?.[test];

  function describe(role: "failedAt" | "calledFrom" | "testAt", at: TestLine | undefined): Text[] {
    const file = at && path.join(folder, copiesFolder, at.path);
    if (!file || !existsSync(file)) return [];
    return [message(role, { place: `${path.relative(typedPath(), file)}:${at.line}` })];
  }
  return [
    ...calls.flatMap((at, index) => describe(index === 0 ? "failedAt" : "calledFrom", at)),
    ...describe("testAt", start),
  ];
}
