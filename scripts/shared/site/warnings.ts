import path from "node:path";
import { builtFile, contentCheckFile } from "@/lib/content/files/built-files";
import { type ContentIssue, formatIssues } from "@/lib/content/issues/issue";
import { readText } from "@/lib/files";
import { say } from "../../launcher/output.mjs";

/** Prints the warnings of a release's build. They are saved, so a step that was skipped counts too. */
export function printWarnings(release: string): void {
  const read = (file: string) => JSON.parse(readText(path.join(release, file)) ?? "{}");
  const { issues = [] } = read(contentCheckFile) as { issues?: ContentIssue[] };
  if (issues.length === 0) return;

  say(`! The build has ${issues.length} ${issues.length === 1 ? "warning" : "warnings"}:`);
  console.error(formatIssues(issues, read(builtFile.languages)));
}
