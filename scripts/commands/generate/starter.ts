import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import type { LabDefinition } from "@/lib/contract/lab";
import { readText } from "@/lib/grader/publish/files";
import { sampleStarter } from "../new/lab-files";

/**
 * A solution's exported functions with blank bodies, its exported types, and the imports that these name. Undefined if it exports
 * anything else: only the author knows how much of a class or a constant is the answer.
 */
export function starterOf(solution: string): string | undefined {
  // After a syntax error, nobody can tell where a body ends.
  if (ts.transpileModule(solution, { reportDiagnostics: true }).diagnostics?.length)
    return undefined;
  const source = ts.createSourceFile("solution.ts", solution, ts.ScriptTarget.ES2022, true);
  const parts: string[] = [];
  for (const statement of source.statements) {
    if (ts.isExportDeclaration(statement) || ts.isExportAssignment(statement)) return undefined;
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
    if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) continue;
    const from = statement.getStart(source, true);
    if (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement))
      parts.push(solution.slice(from, statement.end));
    else if (ts.isFunctionDeclaration(statement) && statement.name && statement.body)
      parts.push(
        `${solution.slice(from, statement.body.getStart())}{\n  throw new Error("not written yet: ${statement.name.text}");\n}`,
      );
    else return undefined;
  }
  if (parts.length === 0) return undefined;
  const words = new Set(parts.join(" ").match(/[\w$]+/g));
  const imports = source.statements.filter(ts.isImportDeclaration).flatMap((statement) => {
    const bound = statement.importClause?.getText().match(/[\w$]+/g) ?? [];
    const needed = bound.some((name) => name !== "type" && name !== "as" && words.has(name));
    return needed ? [statement.getText()] : [];
  });
  return `${[imports.join("\n"), ...parts].filter(Boolean).join("\n\n")}\n`;
}

/**
 * Begins the starter files that are missing, or are still the sample of `npm run new`. What an author wrote is never touched.
 * @returns the files that it wrote, and those that the author has to write, below the lab's folder
 */
export function beginStarters(
  folder: string,
  { files }: Pick<LabDefinition, "files">,
): { written: string[]; left: string[] } {
  const written: string[] = [];
  const left: string[] = [];
  for (const { path: name, readonly } of files) {
    const file = `starter/${name}`;
    const before = readText(path.join(folder, file));
    if (readonly || (before !== undefined && before !== sampleStarter)) continue;
    const text = starterOf(readText(path.join(folder, "solution", name)) ?? "");
    if (text === undefined) left.push(file);
    else if (text !== before) {
      mkdirSync(path.join(folder, "starter"), { recursive: true });
      writeFileSync(path.join(folder, file), text);
      written.push(file);
    }
  }
  return { written, left };
}
