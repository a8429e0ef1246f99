import { readFileSync } from "node:fs";
import path from "node:path";
import type { TestLine } from "@/lib/contract/test-sources";
import type { MarkedTests } from "@/lib/grader/publish/bundle-lab";
import { advice, type Finding } from "../../shared/checks/finding";

/** Tells the author of a Vitest lab what becomes of the tests that Vitest would not run. */
export function markedTestFindings(buildDir: string, id: string): Finding[] {
  const file = path.join(buildDir, "labs", id, "marked.json");
  const { skip, todo } = JSON.parse(readFileSync(file, "utf8")) as MarkedTests;
  return [
    ...pointOut("skipped tests are graded like the others", skip),
    ...pointOut("tests marked todo are not graded", todo),
  ];
}

function pointOut(what: string, [first, ...others]: readonly TestLine[]): Finding[] {
  if (!first) return [];
  const more = others.length > 0 ? ` and ${others.length} more` : "";
  return [advice(what, `${first.path}:${first.line}${more}`)];
}
