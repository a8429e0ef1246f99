/** Makes wrong solutions that every lab has, whatever it is about. */
import ts from "typescript";
import type { SourceFiles } from "@/lib/contract/report";
import { applyEdits, type Edit } from "@/lib/grader/compile/edits";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";
import type { LabSources } from "@/lib/lab-folder/sources";

type Lab = Pick<LabSources, "definition" | "solution">;

const emptyBody = "{}";

/** The solution with the same functions, classes and methods, none of which does anything. */
export const hollowOut = (lab: Lab): SourceFiles => replaceBodies(lab, emptyBody);

/** The same, but each of them returns `{}`, which satisfies a matcher such as `toBeDefined`. */
export const stubOut = (lab: Lab): SourceFiles => replaceBodies(lab, "{ return {}; }");

/** The solution without any code. */
export const emptyOut = (lab: Lab): SourceFiles => changeEditable(lab, () => "export {};");

/** The solution with one gap. */
export interface Gap {
  /** Such as "the `throw` at solution/queue.ts:3". */
  readonly missing: string;
  readonly files: SourceFiles;
}

/** The solution without the body of one function, or without one `throw`, in every possible way. */
export function listGaps({ definition, solution }: Lab): Gap[] {
  const editable = definition.files.filter(({ readonly }) => !readonly);

  return editable.flatMap(({ path }) => {
    const source = parseFile(path, solution[path] ?? "");
    const toGap = (part: string, edit: Edit): Gap => ({
      missing: `${part} at solution/${path}:${source.getLineAndCharacterOfPosition(edit.at).line + 1}`,
      files: { ...solution, [path]: applyEdits(source.text, [edit]).text },
    });
    const bodies = source.statements.flatMap(emptyStatement).filter(isBody);
    const throws = listNodes(source).filter(ts.isThrowStatement);

    return [
      ...throws.map((node) => toGap("the `throw`", replace(node, ";"))),
      ...bodies.map((edit) => toGap("the body of the function", edit)),
    ];
  });
}

const isBody = ({ text }: Edit): boolean => text === emptyBody;

function replaceBodies(lab: Lab, body: string): SourceFiles {
  return changeEditable(lab, (name, text) => {
    const edits = parseFile(name, text)
      .statements.flatMap(emptyStatement)
      .map((edit) => (isBody(edit) ? { ...edit, text: body } : edit));
    return applyEdits(text, edits).text;
  });
}

function changeEditable(
  { definition, solution }: Lab,
  change: (name: string, text: string) => string,
): SourceFiles {
  const changed = definition.files
    .filter(({ readonly }) => !readonly)
    .map(({ path }) => [path, change(path, solution[path] ?? "")] as const);
  return { ...solution, ...Object.fromEntries(changed) };
}

const replace = (node: ts.Node, text: string): Edit => ({
  at: node.getStart(),
  end: node.end,
  text,
});

function emptyStatement(node: ts.Statement): Edit[] {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return [];
  if (ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node)) return [];
  if (ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node)) return emptyValue(node);
  if (ts.isExportAssignment(node)) return emptyValue(node.expression);
  if (ts.isEnumDeclaration(node))
    return [{ at: node.members.pos, end: node.members.end, text: "" }];
  if (!ts.isVariableStatement(node)) return [replace(node, ";")];

  const { declarations } = node.declarationList;
  return declarations.flatMap(({ initializer }) => (initializer ? emptyValue(initializer) : []));
}

function emptyValue(node: ts.Node): Edit[] {
  if (ts.isIdentifier(node)) return [];
  if (ts.isFunctionLike(node))
    return "body" in node && node.body ? [replace(node.body, emptyBody)] : [];
  if (!ts.isClassLike(node)) return [replace(node, "undefined")];

  const parents = node.heritageClauses?.map((clause) => replace(clause, "")) ?? [];
  return [...parents, ...node.members.flatMap(emptyMember)];
}

function emptyMember(member: ts.ClassElement): Edit[] {
  if (ts.isMethodDeclaration(member) || ts.isAccessor(member)) return emptyValue(member);
  const value = ts.isPropertyDeclaration(member) ? member.initializer : undefined;
  return value && ts.isFunctionLike(value) ? emptyValue(value) : [replace(member, ";")];
}
