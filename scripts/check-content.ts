/** Checks all content without building it: one line an issue, then `N passed, N failed`, counted by files. Warnings fail nothing. */
import { readFileSync } from "node:fs";
import { formatIssue } from "../lib/content/issue";
import { projectPath, projectRoot } from "../lib/content/root";
import type { WholeContent } from "../lib/content/whole";
import { stepsFor } from "./build-steps";
import { outdatedSteps } from "./steps";

const { issues, files } = await check();
for (const issue of issues) console.log(formatIssue(issue));
const failed = new Set(
  issues.filter((issue) => issue.level === "error").map((issue) => issue.file),
);
console.log(`${files.filter((file) => !failed.has(file)).length} passed, ${failed.size} failed`);
process.exitCode = failed.size > 0 ? 1 : 0;

/** The build makes the same check. What it found holds until a source changes. */
async function check(): Promise<Pick<WholeContent, "issues" | "files">> {
  if (outdatedSteps(projectRoot(), stepsFor(["lessons"])).length === 0)
    return JSON.parse(readFileSync(projectPath("build", "content-check.json"), "utf8"));
  const { wholeContent } = await import("./whole-content");
  return wholeContent();
}
