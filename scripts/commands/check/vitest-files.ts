import { readFileSync } from "node:fs";
import path from "node:path";
import type { TestLine } from "@/lib/contract/test-sources";
import type { MarkedTests } from "@/lib/grader/publish/bundle-lab";
import {
  arePaired,
  collectValueImports,
  listComparedModules,
  sharesExport,
  type ValueImport,
} from "@/lib/grader/publish/vitest/comparisons";
import { listTestFiles } from "@/lib/grader/publish/vitest/folder";
import { readTestModules } from "@/lib/grader/publish/vitest/modules";
import { locate } from "@/lib/grader/publish/syntax";
import type { LabSources } from "@/lib/lab-folder/sources";
import { advice, warning, type Finding } from "../../shared/checks/finding";
import { findMissingAwaits } from "./missing-awaits";
import { findStageMismatches } from "./stage-files";

/** Tells the author of a Vitest lab which tests work differently than under Vitest. */
export function vitestFindings(buildDir: string, lab: LabSources): Finding[] {
  const file = path.join(buildDir, "labs", lab.definition.id, "marked.json");
  const { skip, todo } = JSON.parse(readFileSync(file, "utf8")) as MarkedTests;
  const modules = readTestModules(lab.folder, lab.definition.files);
  const files = listTestFiles(lab.folder).map(({ name, hidden }) => ({
    hidden,
    imports: collectValueImports(modules, name),
  }));
  const mixes = [...new Set(files.flatMap(describeMixes))].join("\n    ");
  const missingAwaits = [...modules].flatMap(([name, { text }]) => findMissingAwaits(name, text));
  return [
    warning(
      "the headings, test files and hidden files match",
      findStageMismatches(lab.folder, [...modules.keys()]),
    ),
    warning("tests wait for their simulations and assertions", missingAwaits),
    ...(mixes ? [advice("imports from solution/ get the intended code", mixes)] : []),
    ...adviseAboutTests("skipped tests are graded like the others", skip),
    ...adviseAboutTests("tests marked todo are not graded", todo),
  ];
}

/** Describes a test file's imports from solution/ that form no clear comparison with its others. */
function describeMixes({ hidden, imports }: { hidden: boolean; imports: ValueImport[] }): string[] {
  const direct = imports.filter(({ namesSolution }) => !namesSolution);
  if (direct.length === 0) return [];
  const compared = hidden ? listComparedModules(imports) : [];
  return imports.flatMap((solutionImport) => {
    const isClear = direct.some(
      (each) => arePaired(solutionImport, each) && sharesExport(each, solutionImport),
    );
    if (!solutionImport.namesSolution || isClear) return [];
    const at = locate(solutionImport.specifier);
    if (compared.includes(solutionImport.student))
      return `${at}: this import gets the reference, because the test also imports the student's file. If it should test the student's code, import it without solution/.`;
    return `${at}: this import gets the student's file, like the test's other imports. To test that file, import it without solution/. To compare it with the reference, import the same module both ways in one file of a hidden test.`;
  });
}

function adviseAboutTests(what: string, [first, ...others]: readonly TestLine[]): Finding[] {
  if (!first) return [];
  const more = others.length > 0 ? ` and ${others.length} more` : "";
  return [advice(what, `${first.path}:${first.line}${more}`)];
}
