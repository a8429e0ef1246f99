import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import { alwaysIgnored } from "@/lib/student-folder/repository";

/** Adds the patterns that a student's `.gitignore` lacks, and keeps its other lines. */
export function updateGitignore(folder: string, patterns = alwaysIgnored): void {
  const file = path.join(folder, ".gitignore");
  const text = readText(file)?.trimEnd();
  const lines = text ? text.split("\n") : [];
  const missing = patterns.filter((pattern) => !lines.includes(pattern));
  if (missing.length > 0) writeFileAtomic(file, `${[...lines, ...missing].join("\n")}\n`);
}
