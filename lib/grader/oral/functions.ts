/** Finds the functions whose calls an oral check can ask about. */
import ts from "typescript";
import { boundNames } from "../compile/declarations";
import { lineOf } from "../mutation/written-code";
import { identifySite } from "../probes/sites";
import { findSteps } from "../probes/steps";
import { findUses, type VariableUse } from "../probes/variables";

/** One of the student's functions, ready to be watched. */
export interface Probe {
  readonly file: string;
  readonly name: string;
  readonly lines: readonly [first: number, last: number];
  /** The parameters and fields that it uses, such as `request.term` or `this.#items`. */
  readonly inputs: readonly string[];
  /** Whether it waits, or calls its own object, so that the inputs may not decide the result. */
  readonly dependsOnMore: boolean;
  readonly hasBranches: boolean;
  /** The id of the site to watch. */
  readonly site: string;
}

/** A longer function takes more than a minute to go through. */
const maxLines = 40;

interface NamedFunction {
  readonly name: string;
  readonly declaration: ts.Node;
  readonly parameters: readonly ts.ParameterDeclaration[];
  readonly body: ts.Block;
}

/** The probes of a file's functions and methods that are mostly on the written lines. */
export function probesIn(source: ts.SourceFile, written: ReadonlySet<number>): Probe[] {
  return source.statements
    .flatMap((statement): readonly ts.Node[] => {
      if (ts.isClassDeclaration(statement)) return statement.members;
      if (ts.isVariableStatement(statement)) return statement.declarationList.declarations;
      return [statement];
    })
    .flatMap(findNamedFunction)
    .filter(({ declaration, body }) => {
      const writtenStatements = body.statements.filter((statement) =>
        written.has(lineOf(statement)),
      );
      const length = lineOf(body, body.end) - lineOf(declaration) + 1;
      return (
        writtenStatements.length > 0 &&
        2 * writtenStatements.length >= body.statements.length &&
        length <= maxLines
      );
    })
    .map(probeOf);
}

function findNamedFunction(declaration: ts.Node): NamedFunction[] {
  const node =
    ts.isVariableDeclaration(declaration) || ts.isPropertyDeclaration(declaration)
      ? declaration.initializer
      : declaration;
  if (
    !node ||
    !(
      ts.isFunctionDeclaration(node) ||
      ts.isMethodDeclaration(node) ||
      ts.isArrowFunction(node) ||
      ts.isFunctionExpression(node)
    )
  )
    return [];
  const { body, parameters, asteriskToken } = node;
  const name = ts.getNameOfDeclaration(declaration as ts.Declaration)?.getText();
  return name && body && ts.isBlock(body) && !asteriskToken
    ? [{ name, declaration, parameters, body }]
    : [];
}

function probeOf({ name, declaration, parameters, body }: NamedFunction): Probe {
  const roots = new Set(["this", ...parameters.flatMap((each) => boundNames(each.name))]);
  const uses = findUses(body, (root) => roots.has(root.getText()));
  const paths = [...new Set(uses.flatMap(listPaths))];
  const inputs = paths.filter((path) => path !== "this");
  return {
    file: body.getSourceFile().fileName,
    name,
    lines: [lineOf(declaration), lineOf(body, body.end)],
    inputs,
    dependsOnMore: hasAwait(body) || inputs.length < paths.length,
    hasBranches: findSteps(body).some(({ kind }) => kind === "decides"),
    site: identifySite({ kind: "function", node: body.parent }),
  };
}

/** Destructuring gives several paths. */
function listPaths({ path, node }: VariableUse): string[] {
  const { parent } = node;
  if (!ts.isVariableDeclaration(parent) || !ts.isObjectBindingPattern(parent.name)) return [path];
  return parent.name.elements.map(({ dotDotDotToken, propertyName, name }) => {
    const key = propertyName ?? name;
    return !dotDotDotToken && ts.isIdentifier(key) ? `${path}.${key.text}` : path;
  });
}

function hasAwait(node: ts.Node): boolean {
  if (ts.isFunctionLike(node)) return false;
  return ts.isAwaitExpression(node) || ts.forEachChild(node, hasAwait) === true;
}
