import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { freePort } from "@/scripts/shared/free-port";
import { copyCommandLine, copyLauncher } from "@/tests/helpers/launcher";

const folder = mkdtempSync(path.join(tmpdir(), "reconcile package "));
/** The package's command line as npm would install it, without the site and without other packages. */
const installed = path.join(folder, "node_modules", "reconcile");
beforeAll(() => copyCommandLine(installed));
afterAll(() => rmSync(folder, { recursive: true }));

const reconcile = (args: string[], env = {}) =>
  spawnSync(process.execPath, [path.join(installed, "scripts", "reconcile.mjs"), ...args], {
    cwd: folder,
    encoding: "utf8",
    env: { ...process.env, ...env },
  });

test("--help names every command, and an unknown one is refused", () => {
  const help = reconcile(["--help"]);
  expect(help.status).toBe(0);
  for (const command of ["start", "export", "grade", "check", "backup", "restore", "new", "dev"])
    expect(help.stdout).toMatch(new RegExp(`^  ${command} `, "m"));
  const unknown = reconcile(["frobnicate"]);
  expect(unknown.status).toBe(2);
  expect(unknown.stderr).toContain("unknown command 'frobnicate'");
});

test("a folder that cannot hold the data is named, with another way", async () => {
  writeFileSync(path.join(folder, "data"), "a file");
  const { status, stderr } = reconcile([], { PORT: String(await freePort()) });
  rmSync(path.join(folder, "data"));
  expect(status).toBe(1);
  expect(stderr).toContain(
    `keeps its data in ${path.join(folder, "data")}, and cannot write there`,
  );
  expect(stderr).toMatch(
    /put DATA_DIR=<folder> in .*\.env, and run npx --no-install reconcile again/,
  );
});

test("a security setting in doubt stops the start, but not a student's command or a backup", () => {
  const file = path.join(folder, ".env");
  writeFileSync(file, "; ours\nREGISTRATION: closed\n");
  const [start, student, backup] = [["start"], ["doctor", "pods.json"], ["backup"]].map((args) =>
    reconcile(args),
  );
  rmSync(file);
  expect(start?.status).toBe(1);
  expect(start?.stderr).toMatch(
    /! .*\.env, line 1: [^]*in doubt.\n.*\.env, line 2: .*REGISTRATION=/,
  );
  // These two get as far as this package can.
  expect(student?.stderr.trim()).toMatch(/^Can't read pods.json/);
  expect(backup?.stderr).toMatch(/! .*line 2: [^]*The site has not been built/);
});

test.each(["dev", "check-content", "build"])(
  "%s outside a course says how to start one",
  (name) => {
    const { status, stderr } = reconcile([name]);
    expect(status).toBe(1);
    expect(stderr).toContain("npx --no-install reconcile new course <folder>");
  },
);

test("a package that was never built says so", () => {
  const unbuilt = path.join(folder, "unbuilt");
  copyLauncher(unbuilt);
  const { status, stderr } = spawnSync(
    process.execPath,
    [path.join(unbuilt, "scripts", "reconcile.mjs")],
    { cwd: unbuilt, encoding: "utf8" },
  );
  expect(status).toBe(1);
  expect(stderr).toContain("The site has not been built");
});
