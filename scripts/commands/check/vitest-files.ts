import { readFileSync } from "node:fs";
import path from "node:path";
import type { TestLine } from "@/lib/contract/test-sources";
import type { MarkedTests } from "@/lib/grader/publish/bundle-lab";
import { listTestFiles } from "@/lib/grader/publish/vitest/folder";
import { findComparisons, readTestModules } from "@/lib/grader/publish/vitest/modules";
import { locate } from "@/lib/grader/publish/vitest/syntax";
import { findVoidTests } from "@/lib/grader/publish/vitest/void-tests";
import type { LabSources } from "@/lib/lab-folder/sources";
import { advice, finding, type Finding } from "../../shared/checks/finding";

/** Tells the author of a Vitest lab which tests work differently than under Vitest. */
export function vitestFindings(buildDir: string, lab: LabSources): Finding[] {
  const file = path.join(buildDir, "labs", lab.definition.id, "marked.json");
  const { skip, todo } = JSON.parse(readFileSync(file, "utf8")) as MarkedTests;
  const modules = readTestModules(lab.folder, lab.definition.files);
  const comparisons = listTestFiles(lab.folder)
    .flatMap(({ name, hidden }) => (hidden ? [] : findComparisons(modules, name)))
    .map(
      ({ specifier }) =>
        `${locate(specifier)}: the solution must not reach a browser, so this import gets the student's file too, and the test compares that file with itself. Move the test to a .hidden.test.ts file.`,
    );
  const voidTests = findVoidTests(modules, { ...lab.starter, ...lab.solution });
  return [
    finding(
      "no visible test compares the student's file with the solution",
      [...new Set(comparisons)].join("\n    "),
      "参考答案不能发到浏览器，所以可见测试里的这两个导入都指向学生的文件。请把这个测试移到 .hidden.test.ts 文件里。",
    ),
    advice("every test can fail in a lab", voidTests.join("\n    ")),
    ...pointOut("skipped tests are graded like the others", skip),
    ...pointOut("tests marked todo are not graded", todo),
  ];
}

function pointOut(what: string, [first, ...others]: readonly TestLine[]): Finding[] {
  if (!first) return [];
  const more = others.length > 0 ? ` and ${others.length} more` : "";
  return [advice(what, `${first.path}:${first.line}${more}`)];
}
