import { readdirSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";
import { readTree, writeTree } from "@/scripts/shared/course/mirror";

/** Copies the scripts that the npm package has into a folder. */
export function copyLauncher(target: string): void {
  const entries = readdirSync(path.join(root, "scripts")).filter((name) => name.endsWith(".mjs"));
  writeTree(
    target,
    readTree(
      root,
      ["launcher", ...entries].map((name) => `scripts/${name}`),
    ),
  );
}
