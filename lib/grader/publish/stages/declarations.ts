import ts from "typescript";
import { toDeclarationKey } from "@/lib/contract/stage-map";

/** A statement at the top level of a file, or a member of a class. */
export interface Declaration {
  readonly node: ts.Node;
  /** The name by which other code refers to it. */
  readonly name: string | undefined;
  /** The class of a member. */
  readonly parent?: Declaration;
}

/** A file's declarations. Each class comes before its members. */
export function declarationsOf(source: ts.SourceFile): Declaration[] {
  return source.statements.flatMap((node) => {
    const parent = { node, name: nameOf(node) };
    const members = ts.isClassDeclaration(node) ? node.members : [];
    return [parent, ...members.map((member) => ({ node: member, name: nameOf(member), parent }))];
  });
}

export function qualifiedName({ name, parent }: Declaration): string {
  return toDeclarationKey(name, parent?.name);
}

function nameOf(node: ts.Node): string | undefined {
  if (ts.isConstructorDeclaration(node)) return "constructor";
  const declaration = ts.isVariableStatement(node) ? node.declarationList.declarations[0] : node;
  return ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
}

/** The numbers of the stages that a node's comments begin with: "Stage 3." or "Stages 1 and 3." */
export function markedStages(node: ts.Node): number[] {
  const comments = node.getSourceFile().text.slice(node.getFullStart(), node.getStart());
  const marks = [...comments.matchAll(/(?:\/\*+|\/\/)[\s*]*Stages? (\d+(?:(?:,| and| to) \d+)*)/g)];
  const list = marks.at(-1)?.[1] ?? "";
  return [...list.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, first, last = first]) =>
    range(Number(first), Number(last)),
  );
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** The nodes that contain a position, from the innermost to the file's top level. */
export function nodesAt(parent: ts.Node, position: number): ts.Node[] {
  const child = parent.forEachChild((node) =>
    node.getStart() <= position && position < node.getEnd() ? node : undefined,
  );
  return child ? [...nodesAt(child, position), child] : [];
}

/** The positions of all identifiers with this name. */
export function findUses(node: ts.Node, name: string): number[] {
  if (ts.isMemberName(node)) return node.text === name ? [node.getStart()] : [];
  const uses: number[] = [];
  node.forEachChild((child) => void uses.push(...findUses(child, name)));
  return uses;
}
