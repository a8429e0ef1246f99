/**
 * A student's module is read-only, so that student code cannot replace its exports. A test may
 * replace them. Where it changes an object, the build inserts a call of `openModule`.
 */
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import ts from "typescript";
import { applyEdits, wrapExpression } from "../compile/edits";
import { depthOf, listNodes, parseFile } from "./syntax";

const propertySetter =
  /^(Object\.(assign|definePropert(y|ies))|Reflect\.(set|defineProperty|deleteProperty))$/;

/** These paths, relative to the folder of all labs, hold no author's tests. */
const notByAuthor = /^(\.\.|api|world)[\\/]|node_modules/;

/** Returns the object whose property this node changes, as in `a.b = c` or `Object.assign(a, b)`. */
export function findChangedObject(node: ts.Node): ts.Node | undefined {
  if (ts.isCallExpression(node) && propertySetter.test(node.expression.getText()))
    return node.arguments.slice(0, 1).find((first) => !ts.isSpreadElement(first));
  if (!ts.isPropertyAccessExpression(node) && !ts.isElementAccessExpression(node)) return undefined;
  // A call around the object would end the optional chain of `delete a?.b.c`.
  if (ts.isOptionalChain(node.expression)) return undefined;
  const isSuper = node.expression.kind === ts.SyntaxKind.SuperKeyword;
  return isChanged(node) && !isSuper ? node.expression : undefined;
}

function isChanged(member: ts.Expression): boolean {
  const { parent } = member;
  if (ts.isParenthesizedExpression(parent) || ts.isAsExpression(parent)) return isChanged(parent);
  if (ts.isDeleteExpression(parent)) return true;
  if (!ts.isBinaryExpression(parent) || parent.left !== member) return false;
  const { kind } = parent.operatorToken;
  return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
}

/** Lets a lab's tests.ts, its hidden.ts and their helpers replace exports. */
export function createReplacedExportsPlugin(root: string, folder: string): Plugin {
  const loader = path.join(root, "lib/grader/harness/loader.ts");
  const statement = `import { openModule as __openModule } from ${JSON.stringify(loader)};`;
  // esbuild resolves symbolic links in the paths that it reports.
  const labs = realpathSync(path.dirname(folder));
  return {
    name: "replaced-exports",
    setup(build) {
      build.onLoad({ filter: /\.m?[jt]s$/ }, ({ path: file }) => {
        if (notByAuthor.test(path.relative(labs, file))) return undefined;
        const text = readFileSync(file, "utf8");
        const opened = insertOpenModule(file, text);
        if (opened === text) return undefined;
        // Imports are hoisted. At the end, this one leaves the line numbers as they are.
        return { contents: `${opened}\n${statement}`, loader: "default" };
      });
    },
  };
}

function insertOpenModule(file: string, text: string): string {
  const source = parseFile(file, text);
  // An added import would turn a CommonJS file into a module.
  if (!ts.isExternalModule(source)) return text;
  const objects = listNodes(source).flatMap((node) => findChangedObject(node) ?? []);
  const edits = objects
    .filter((object) => object.kind !== ts.SyntaxKind.ThisKeyword)
    .flatMap((object) =>
      wrapExpression([object.getStart(), object.end], depthOf(object), " __openModule("),
    );
  return applyEdits(text, edits).text;
}
