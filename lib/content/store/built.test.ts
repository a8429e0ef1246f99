import { AsyncLocalStorage } from "node:async_hooks";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { keptTexts, openBuilt } from "./built";
import { builtFile } from "../files/built-files";

let root: string;
beforeEach(async () => {
  root = await mkdtemp(path.join(tmpdir(), "built content "));
  vi.stubEnv("RECONCILE_ROOT", root);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(root, { recursive: true });
});

async function put(file: string, value: unknown) {
  await mkdir(path.dirname(path.join(root, file)), { recursive: true });
  await writeFile(path.join(root, file), typeof value === "string" ? value : JSON.stringify(value));
}

test("a built lesson is read, an unknown one is null", async () => {
  await put(builtFile.lesson("loop", "en"), { id: "loop" });
  const store = openBuilt();
  expect(await store.lesson("loop", "en")).toMatchObject({ ok: true, value: { id: "loop" } });
  expect(await store.lesson("lost", "en")).toBeNull();
});

test("an id from an address never becomes a path elsewhere", async () => {
  await put("build/secret.en.json", { id: "secret" });
  expect(await openBuilt().lesson("../../secret", "en")).toBeNull();
});

test("a course that was not built says what to do", async () => {
  await expect(openBuilt().course("en")).rejects.toThrow(/run the build/);
});

test("a damaged file is an error, not missing content, and is read anew afterwards", async () => {
  const file = builtFile.lesson("loop", "zh");
  await put(file, "{ cut");
  const store = openBuilt();
  await expect(store.lesson("loop", "zh")).rejects.toThrow();
  await put(file, { id: "loop" });
  expect(await store.lesson("loop", "zh")).toMatchObject({ ok: true });
});

test("a text that the build has not reached is compiled once, on its first use", async () => {
  const en = builtFile.lesson("loop", "en");
  const zh = builtFile.lesson("loop", "zh");
  await put(builtFile.uncompiled, { [en]: "loop", [zh]: "loop" });
  await put(
    "scripts/build-tools/run-bundled.mjs",
    `import { mkdirSync, writeFileSync } from "node:fs";
    // This fails on a second run.
    mkdirSync("build/content/lessons");
    for (const file of ${JSON.stringify([en, zh])})
      writeFileSync(file, JSON.stringify({ id: process.argv[3] }));`,
  );
  const store = openBuilt();
  expect(await store.lesson("lost", "en")).toBeNull();
  const lesson = { ok: true, value: { id: "loop" } };
  expect(await Promise.all([store.lesson("loop", "en"), store.lesson("loop", "zh")])).toMatchObject(
    [lesson, lesson],
  );
});

test("a text that fails to compile on its first use is an error with the compiler's output, not missing content", async () => {
  await put(builtFile.uncompiled, { [builtFile.labTexts("queue", "en")]: "queue" });
  await put(
    "scripts/build-tools/run-bundled.mjs",
    'console.error("en.mdx:3: unclosed tag"); process.exit(1);',
  );
  await expect(openBuilt().labTexts("queue", "en")).rejects.toThrow("en.mdx:3: unclosed tag");
});

test("the course stays in memory, and of the texts only the latest", async () => {
  const ids = Array.from({ length: keptTexts + 1 }, (_, n) => `lesson-${n}`);
  await put(builtFile.course("en"), { id: "course" });
  for (const id of ids) await put(builtFile.lesson(id, "en"), { id });
  const store = openBuilt();
  const course = await store.course("en");
  for (const id of ids) await store.lesson(id, "en");
  await rm(path.join(root, "build"), { recursive: true });

  expect(await store.course("en")).toBe(course);
  expect(await store.lesson(ids[1]!, "en")).not.toBeNull();
  expect(await store.lesson(ids[0]!, "en")).toBeNull();
});

test("a kept text does not keep the request that first read it", async () => {
  await put(builtFile.lesson("loop", "en"), { id: "loop" });
  const store = openBuilt();
  const requests = new AsyncLocalStorage<object>();
  const request = new WeakRef({});
  await requests.run(request.deref()!, () => store.lesson("loop", "en"));

  await setImmediate();
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
  expect(request.deref()).toBeUndefined();
  expect(await store.lesson("loop", "en")).not.toBeNull();
});
