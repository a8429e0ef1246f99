import { mkdtempSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { copyTree } from "@/scripts/build-tools/copy-tree";
import { isOutput, sourcesOf } from "@/scripts/build-tools/project-files";
import { root } from "@/scripts/launcher/root.mjs";
import { linkTree } from "@/scripts/shared/site/link-files";

/** A copy of this built checkout, in which a test may edit files and run commands, except for Next's build. */
export function copyCheckout(): string {
  const checkout = mkdtempSync(path.join(tmpdir(), "reconcile checkout "));
  const filter = (file: string) => !isOutput(path.relative(root, file).replaceAll(path.sep, "/"));

  for (const name of [...sourcesOf(root), "docs", "examples"])
    copyTree(path.join(root, name), path.join(checkout, name), { filter });
  for (const name of [".next/BUILD_ID", "lib/db/generated"])
    copyTree(path.join(root, name), path.join(checkout, name));
  for (const name of ["build", "public/_reconcile", ".next/standalone", ".next/static"])
    linkTree(path.join(root, name), path.join(checkout, name));
  symlinkSync(path.join(root, "node_modules"), path.join(checkout, "node_modules"), "junction");

  return checkout;
}
