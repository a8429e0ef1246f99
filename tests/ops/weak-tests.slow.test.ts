import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";

const course = mkdtempSync(path.join(tmpdir(), "reconcile-weak-tests-"));
afterAll(() => rmSync(course, { recursive: true, force: true }));

const labs = ["sound", "split-bill"];
for (const lab of labs) {
  for (const file of [
    "README.md",
    "split.test.ts",
    "split.hidden.test.ts",
    "solution",
    "starter",
  ]) {
    const example = path.join("examples/bank/labs/split-bill", file);
    cpSync(example, path.join(course, "labs", lab, file), { recursive: true });
  }
}
const modules = [{ id: "basics", title: "Basics", lessons: [{ id: "shares", labs }] }];
writeFileAtomic(
  path.join(course, "content/course.yaml"),
  JSON.stringify({ languages: ["en"], modules }),
);
writeFileAtomic(
  path.join(course, "content/basics/shares/en.mdx"),
  "---\ntitle: Shares\nsummary: How to split a bill.\nminutes: 1\n---\n\n## Why\n\nEverybody pays.\n",
);

const env = {
  ...process.env,
  COURSE_DIR: course,
  RECONCILE_FOLDER: course,
  DATA_DIR: path.join(course, "data"),
  GRADER_SIZE: "1",
};

function run(...args: string[]): { status: number | null; output: string } {
  const command = ["scripts/reconcile.mjs", ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    env,
    encoding: "utf8",
  });
  return { status, output: stdout + stderr };
}

const emptyTest = `import { it } from "vitest"; import * as split from "./split";
  it("runs", () => { Object.keys(split); });`;

it("stops a build and the check at a lab that passes wrong code, and tests only changed labs", () => {
  const record = path.join(course, ".reconcile/build/tested-labs/sound");
  expect(run("build")).toMatchObject({ status: 0 });
  const { mtimeMs } = statSync(record);

  writeFileSync(path.join(course, "labs/split-bill/z-more.test.ts"), emptyTest);

  const output = expect.stringContaining("z-more.test.ts:2: This test passes even if");
  expect(run("build")).toEqual({ status: 1, output });
  expect(run("check", "split-bill", "--quick")).toEqual({ status: 1, output });
  expect(statSync(record).mtimeMs).toBe(mtimeMs);
});

it("starts a site that has no release without its refused labs, and says how to repair them", async () => {
  const compare = `import { it, expect } from "vitest"; import * as mine from "./split";
    import * as reference from "./solution/split";
    it("agrees", () => expect(Object.keys(mine)).toEqual(Object.keys(reference)));`;
  cpSync(path.join(course, "labs/split-bill"), path.join(course, "labs/mirror"), {
    recursive: true,
  });
  writeFileSync(path.join(course, "labs/mirror/z-more.test.ts"), compare);
  writeFileSync(path.join(course, "labs/split-bill/z-more.test.ts"), emptyTest);

  const PORT = String(await freePort());
  const site = spawn(process.execPath, ["scripts/reconcile.mjs", "start"], {
    env: { ...env, PORT, HOST: "127.0.0.1" },
  });
  const closed = once(site, "close");
  onTestFinished(async () => void (site.kill() && (await closed)));
  let output = "";
  const isReady = new Promise((resolve) => {
    site.stderr.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      if (output.includes("Reconcile is ready")) resolve(true);
    });
  });
  site.stdout.resume();
  await Promise.race([isReady, closed]);

  expect(output).toMatch(/with itself[^]*passes even if[^]*without these labs.*mirror, split-bill/);
  const statusOf = async (lab: string) =>
    (await fetch(`http://127.0.0.1:${PORT}/en/labs/${lab}`)).status;
  expect([await statusOf("sound"), await statusOf("split-bill")]).toEqual([200, 404]);
  expect(run("update")).toEqual({ status: 1, output: expect.stringContaining("with itself") });
});
