import { execFile } from "node:child_process";
import fs from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, test } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { copyLauncher, markInstalled } from "@/tests/helpers/launcher";
import { root } from "./root.mjs";

let checkout: string;
const locate = (name: string): string => path.join(checkout, name);
const writeCommand = (code: string): void => writeFileAtomic(locate("scripts/cli/greet.ts"), code);

beforeEach(() => {
  checkout = fs.mkdtempSync(path.join(tmpdir(), "reconcile load "));
  copyLauncher(checkout);
  markInstalled(checkout);
  const esbuild = "node_modules/esbuild";
  fs.symlinkSync(path.join(root, esbuild), locate(esbuild), "junction");
  fs.mkdirSync(locate("tmp"));
  writeFileAtomic(locate("scripts/build.ts"), "");
  writeFileAtomic(
    locate("scripts/cli/main.ts"),
    `import { text } from "node:stream/consumers";
    console.error("waiting");
    await text(process.stdin);
    await import("./greet");`,
  );
  writeCommand('console.log("one");');
});

afterEach(() => fs.rmSync(checkout, { recursive: true }));

/** Starts the launcher. The returned function lets it import the command, and gives the output. */
async function startCommand(): Promise<() => Promise<string>> {
  const env = { ...process.env, TMPDIR: locate("tmp"), TEMP: locate("tmp") };
  const running = promisify(execFile)(process.execPath, [locate("scripts/reconcile.mjs")], { env });
  await new Promise((resolve) => running.child.stderr?.once("data", resolve));
  return async () => {
    running.child.stdin?.end();
    return (await running).stdout.trim();
  };
}

async function runCommand(): Promise<string> {
  const finish = await startCommand();
  return finish();
}

function listCachedFiles(): string[] {
  const cache = locate("node_modules/.cache");
  const names = fs.readdirSync(cache, { recursive: true, encoding: "utf8" });
  return names.filter((name) => name.endsWith(".mjs")).map((name) => path.join(cache, name));
}

function ageCachedFiles(): void {
  for (const file of listCachedFiles()) fs.utimesSync(file, 1, 1);
}

test("commands may start at once, and a later one needs no compiler", async () => {
  expect(await Promise.all([runCommand(), runCommand()])).toEqual(["one", "one"]);
  fs.unlinkSync(locate("node_modules/esbuild"));
  expect(await runCommand()).toBe("one");
});

test("an edit takes effect, while a running command keeps its version until that expires", async () => {
  const finishFirst = await startCommand();
  const firstFiles = listCachedFiles();
  ageCachedFiles();
  for (const word of ["two", "six"]) {
    writeCommand(`console.log("${word}");`);
    expect(await runCommand()).toBe(word);
  }
  expect(await finishFirst()).toBe("one");

  ageCachedFiles();
  writeCommand("");
  await runCommand();
  expect(firstFiles.filter((file) => fs.existsSync(file))).toEqual([]);
});

test("a bundle that has lost a file is made again", async () => {
  await runCommand();
  fs.rmSync(listCachedFiles()[0]!);
  expect(await runCommand()).toBe("one");
});

test("a stack trace names the line in the source", async () => {
  writeCommand("type Erased = 1;\n\n\nconsole.log(new Error().stack);");
  expect(await runCommand()).toContain(`${locate("scripts/cli/greet.ts")}:4:`);
});

test("a command runs if the cache cannot be written, and leaves no files behind", async () => {
  // Permissions would not stop the root user.
  writeFileAtomic(locate("node_modules/.cache"), "");
  expect(await runCommand()).toBe("one");
  expect(fs.readdirSync(locate("tmp"))).toEqual([]);
});
