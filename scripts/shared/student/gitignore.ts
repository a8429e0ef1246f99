import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";

/** A kubeconfig contains credentials. `*kubeconfig*` would also hide source files. */
const kubeconfigs = [
  "kubeconfig",
  "*.kubeconfig",
  "*kubeconfig*.yaml",
  "*kubeconfig*.yml",
  ".kube/",
];
const always = ["node_modules/", ".reconcile/", ...kubeconfigs];

/** Adds the patterns that a student's `.gitignore` lacks, and keeps its other lines. */
export function updateGitignore(folder: string, more: readonly string[] = []): void {
  const file = path.join(folder, ".gitignore");
  const text = readText(file)?.trimEnd();
  const lines = text ? text.split("\n") : [];
  const missing = [...always, ...more].filter((pattern) => !lines.includes(pattern));
  if (missing.length > 0) writeFileAtomic(file, `${[...lines, ...missing].join("\n")}\n`);
}
