import { existsSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import type { LabDefinition } from "@/lib/contract/lab";
import { listModuleIds } from "@/lib/contract/module-ids";
import { readTestModules } from "@/lib/grader/publish/vitest/modules";
import { jsonFile } from "./schemas";

/**
 * Writes a lab's tsconfig.json, unless it has one. With it, an editor finds the files that the tests
 * import in solution/ and starter/.
 * @returns whether it wrote the file
 */
export function writeEditorProject(folder: string, { files }: LabDefinition): boolean {
  const file = path.join(folder, "tsconfig.json");
  if (existsSync(file)) return false;
  const roots = new Set(["."]);
  for (const [name, { imports }] of readTestModules(folder, files)) {
    for (const [{ text }, target] of imports) {
      if (!("student" in target) || !text.startsWith(".")) continue;
      const ids = listModuleIds(path.posix.join(path.posix.dirname(name), text));
      const id = ids.find((each) => each.endsWith(target.student)) ?? "";
      roots.add(path.posix.join(id.slice(0, -target.student.length), "."));
    }
  }
  const project = {
    extends: "../../tsconfig.json",
    compilerOptions: {
      rootDirs: [...new Set([...roots, "solution", "starter"])],
      types: ["vitest/globals"],
      // An existing exercise need not follow our style.
      erasableSyntaxOnly: false,
      verbatimModuleSyntax: false,
      noUncheckedIndexedAccess: false,
    },
    include: ["."],
  };
  writeFileAtomic(file, jsonFile(project));
  return true;
}
