import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { text } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { builtWithDrafts } from "@/scripts/launcher/root.mjs";
import { startServer } from "@/scripts/shared/site/server";
import { copyLauncher } from "@/tests/helpers/launcher";

/** A checkout whose built server is this code. */
function buildServer(code: string) {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile serve "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (file: string, text: string) => writeFileAtomic(path.join(folder, file), text);
  copyLauncher(folder);
  write(
    ".next/standalone/settings.mjs",
    "export const allSettings = {}, checkSettings = () => {};",
  );
  write(".next/standalone/serve.mjs", code);
  const serve = () =>
    spawnSync(process.execPath, ["scripts/serve.mjs"], {
      cwd: folder,
      encoding: "utf8",
      env: { ...process.env, RECONCILE_ROOT: undefined, MALLOC_ARENA_MAX: undefined },
    });
  return { folder, write, serve };
}

it("refuses to serve a build to which a preview has added drafts", () => {
  const { write, serve } = buildServer('console.log("serving");');
  expect(serve()).toMatchObject({ status: 0, stdout: "serving\n" });

  write(builtWithDrafts, "");
  expect(serve()).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("has added drafts"),
  });
});

const printSettings =
  "console.log(String(process.pid), process.execArgv.join(), String(process.env.MALLOC_ARENA_MAX));";

it("starts a server with the settings for little memory, unless the host has chosen others", async () => {
  const { folder } = buildServer(printSettings);
  const server = startServer(folder, { ...process.env, MALLOC_ARENA_MAX: "4" }, "pipe");
  expect(await text(server.stdout!)).toMatch(/--max-semi-space-size=8 4\n$/);
});

it("gives those settings to a server that a container starts, where Node can do that", () => {
  const { pid, stdout } = buildServer(printSettings).serve();
  const canRestart = "execve" in process && process.platform !== "win32";
  expect(stdout).toBe(canRestart ? `${pid} --max-semi-space-size=8 2\n` : `${pid}  undefined\n`);
});
