import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { publicFiles } from "./public-files";

it("gives a course the built-in tools, but none of the built-in lessons' files", () => {
  const home = mkdtempSync(path.join(tmpdir(), "public files "));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  });
  for (const kind of ["sandbox", "search", "images", "components"])
    writeFileAtomic(path.join(home, "built-in/_reconcile", kind, "other"), "");
  for (const kind of ["search", "components"])
    writeFileAtomic(path.join(home, "course/public/_reconcile", kind, "own"), "");
  vi.stubEnv("RECONCILE_ROOT", path.join(home, "course"));

  expect([...publicFiles(path.join(home, "built-in")).keys()].sort()).toEqual([
    "_reconcile/components/own",
    "_reconcile/sandbox/other",
    "_reconcile/search/own",
  ]);
});
