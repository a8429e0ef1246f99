import { readFileSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";

/** Returns the listing in a page of the manual that starts with the comment `// <name>` or `# <name>`. */
export function readExample(page: string, name: string): string {
  const guide = readFileSync(path.join(root, "docs", page), "utf8");
  return new RegExp(`^(?://|#) ${name}\n([^\`]*)`, "m").exec(guide)![1]!;
}
