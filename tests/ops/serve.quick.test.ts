import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { builtWithDrafts } from "@/scripts/launcher/root.mjs";
import { copyLauncher } from "@/tests/helpers/launcher";

it("refuses to serve a build to which a preview has added drafts", () => {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile serve "));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (file: string, text: string) => writeFileAtomic(path.join(folder, file), text);
  copyLauncher(folder);
  write(
    ".next/standalone/settings.mjs",
    "export const allSettings = {}, checkSettings = () => {};",
  );
  write(".next/standalone/serve.mjs", 'console.log("serving");');
  const serve = () =>
    spawnSync(process.execPath, ["scripts/serve.mjs"], {
      cwd: folder,
      encoding: "utf8",
      env: { ...process.env, RECONCILE_ROOT: undefined },
    });

  expect(serve()).toMatchObject({ status: 0, stdout: "serving\n" });

  write(builtWithDrafts, "");
  expect(serve()).toMatchObject({
    status: 1,
    stdout: "",
    stderr: expect.stringContaining("has added drafts"),
  });
});
