import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { root } from "./root.mjs";

test("a command removes the bundles of an interrupted one, and keeps those of a running one", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile load "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = path.join(root, "scripts", "reconcile.mjs");
  const env = { ...process.env, TMPDIR: folder, TEMP: folder };
  const bundles = () => readdirSync(folder).filter((name) => name.startsWith("reconcile-bundle-"));
  const runAnother = () => spawnSync(process.execPath, [program, "--version"], { env });

  // This command waits at its prompt for a token, and sends no request before it has one.
  const login = spawn(process.execPath, [program, "login", "http://localhost"], { env });
  onTestFinished(() => void login.kill());
  await once(login.stderr, "data");
  const inUse = bundles();
  expect(inUse).not.toEqual([]);
  runAnother();
  expect(bundles()).toEqual(inUse);

  login.kill("SIGINT");
  await once(login, "exit");
  runAnother();
  expect(bundles()).toEqual([]);
});
