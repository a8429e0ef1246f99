import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { combine } from "../course/combine";
import { textIn, writeTree } from "../course/mirror";
import { platform, treeOf } from "../course/testing";
import { stampTranslation } from "./stamp";

it("does not stamp a built-in translation that a course has not copied", async () => {
  const root = mkdtempSync(path.join(tmpdir(), "stamp-"));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(root, { recursive: true });
  });
  const source = "content/capstone/capstone/en.mdx";
  const course = treeOf({
    "content/course.yaml": "modules: [capstone]",
    [source]: `${textIn(platform, source)}\nOne more sentence.\n`,
  });
  const site = [...combine(platform, course)].filter(([file]) => file.startsWith("content/"));
  writeTree(root, new Map(site));
  vi.stubEnv("RECONCILE_ROOT", root);
  await expect(stampTranslation("capstone")).rejects.toThrow("npm run override -- capstone zh");
});
