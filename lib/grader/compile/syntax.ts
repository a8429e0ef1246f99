import ts from "typescript";
import type { Text } from "../../contract/text";
import { reportConstructorErrors } from "./constructors";
import { hasModifier, isValueNamespace } from "./declarations";
import { wrapExpression, createInsertion, type Edit } from "./edits";
import { CompileError } from "./error";
import { limits } from "./limits";
import {
  dropExportedTypes,
  lowerAssertion,
  lowerDeclarations,
  lowerParameterProperties,
  type Lowering,
} from "./lower";
import { positionOf } from "./parse";
import { createCallRewriter } from "./plain-calls";
import { returnedCall } from "./returns";

const errorTexts = {
  dynamicImport: {
    en: "import() is not available in a lab: import at the top of the file instead.",
    zh: "实验中不能使用 import()，请在文件顶部用 import 语句导入。",
  },
  importMeta: { en: "import.meta is not available in a lab.", zh: "实验中不能使用 import.meta。" },
  topLevelAwait: {
    en: "`await` is available inside async functions only.",
    zh: "`await` 只能在 async 函数内部使用。",
  },
  deep: {
    en: "This code is nested too deeply to be compiled.",
    zh: "这段代码嵌套过深，无法编译。",
  },
  arrows: {
    en: "Arrow functions within the default values of arrow functions' parameters are nested too deeply.",
    zh: "箭头函数参数默认值中的箭头函数嵌套过深。",
  },
  power: {
    en: "`**=` works on a plain variable only: write `x.y = x.y ** 2` instead.",
    zh: "`**=` 只能用于普通变量，请写成 `x.y = x.y ** 2`。",
  },
  decorator: {
    en: "Decorators (`@…`) are not available in a lab, because browsers do not have them yet.",
    zh: "实验中不能使用装饰器（`@…`），浏览器还不支持。",
  },
  accessor: {
    en: "`accessor` is not available in a lab: write a plain field, or `get` and `set`.",
    zh: "实验中不能使用 `accessor`，请写普通字段，或者 `get` 和 `set`。",
  },
  importRequire: {
    en: '`import x = …` is not available in a lab: use `import … from "./file"`.',
    zh: '实验中不能使用 `import x = …`，请用 `import … from "./文件"`。',
  },
  moduleExports: {
    en: "`module.exports` is not available in a lab: write `export` before what other files and the tests need.",
    zh: "实验中不能使用 `module.exports`，请在其他文件和测试需要的声明前面写 `export`。",
  },
  exportEquals: {
    en: "`export =` is not available in a lab: use `export`.",
    zh: "实验中不能使用 `export =`，请用 `export`。",
  },
} satisfies Record<string, Text>;

/** Ends the compilation with an error at a node. */
export type Refuse = (text: Text, at: ts.Node) => never;

/** The edits that turn a file into JavaScript after its types are erased. */
export interface Rewriting extends Lowering {
  /**
   * Edits that count loop iterations, for engines that cannot. They call `__loop(line)` at the
   * limit.
   */
  readonly counts: readonly Edit[];
  /** The specifiers of `require("…")` calls. */
  readonly requires: readonly ts.StringLiteral[];
}

interface Visit {
  readonly node: ts.Node;
  readonly depth: number;
  /** The number of arrow functions whose parameters contain the node. */
  readonly arrows: number;
  readonly inFunction: boolean;
  /** Whether the node is erased with the types. */
  readonly erased: boolean;
}

/**
 * Walks the whole tree once, without recursion, and returns the edits that it needs. Throws a
 * CompileError for unsupported syntax, and for code that would make later stages too slow.
 */
export function checkSyntax(source: ts.SourceFile): Rewriting {
  const rewriting = {
    edits: [] as Edit[],
    masks: [] as [number, number][],
    counts: [] as Edit[],
    requires: [] as ts.StringLiteral[],
  };
  const hasOwnRequire = /\b(?:function|const|let|var|class)\s+require\b/.test(source.text);
  const refuse: Refuse = (text, at) => {
    throw new CompileError(text, positionOf(source, at.getStart(source)));
  };
  const rewriteCall = createCallRewriter(source);
  const stack: Visit[] = [{ node: source, depth: 0, arrows: 0, inFunction: false, erased: false }];
  for (let top = stack.pop(); top; top = stack.pop()) {
    const { node, depth, arrows, inFunction } = top;
    if (depth > limits.depth) refuse(errorTexts.deep, node);
    if (arrows > limits.arrowsInParameters) refuse(errorTexts.arrows, node);
    const erased = top.erased || isErased(node);
    if (!erased) {
      refuseUnsupported(node, inFunction, refuse);
      rewrite(source, node, depth, rewriting, refuse);
      rewriting.edits.push(...rewriteCall(node, depth));
      if (!hasOwnRequire) rewriting.requires.push(...requiredBy(node));
    }
    ts.forEachChild(node, (child) => {
      const inside = ts.isParameter(child) && ts.isArrowFunction(node) ? arrows + 1 : arrows;
      stack.push({
        node: child,
        depth: depth + 1,
        arrows: inside,
        inFunction: inFunction || ts.isFunctionLike(node),
        erased,
      });
    });
  }
  return rewriting;
}

/** Whether the node is removed with the types. */
export function isErased(node: ts.Node): boolean {
  return (
    ts.isInterfaceDeclaration(node) ||
    ts.isTypeAliasDeclaration(node) ||
    hasModifier(node, ts.SyntaxKind.DeclareKeyword) ||
    (ts.isModuleDeclaration(node) && !isValueNamespace(node))
  );
}

function requiredBy(node: ts.Node): ts.StringLiteral[] {
  if (
    !ts.isCallExpression(node) ||
    !ts.isIdentifier(node.expression) ||
    node.expression.text !== "require"
  )
    return [];
  const [specifier] = node.arguments;
  return specifier && ts.isStringLiteral(specifier) ? [specifier] : [];
}

/** Rejects syntax that browsers, the server's engine or labs do not support. */
function refuseUnsupported(node: ts.Node, inFunction: boolean, refuse: Refuse): void {
  if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword)
    refuse(errorTexts.dynamicImport, node);
  if (ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword)
    refuse(errorTexts.importMeta, node);
  if (
    !inFunction &&
    (ts.isAwaitExpression(node) || (ts.isForOfStatement(node) && node.awaitModifier))
  )
    refuse(errorTexts.topLevelAwait, node);
  if (ts.isDecorator(node)) refuse(errorTexts.decorator, node);
  if (node.kind === ts.SyntaxKind.AccessorKeyword) refuse(errorTexts.accessor, node);
  if (ts.isImportEqualsDeclaration(node)) refuse(errorTexts.importRequire, node);
  if (ts.isExportAssignment(node) && node.isExportEquals) refuse(errorTexts.exportEquals, node);
  if (
    !inFunction &&
    ts.isPropertyAccessExpression(node) &&
    node.name.text === "exports" &&
    ts.isIdentifier(node.expression) &&
    node.expression.text === "module"
  )
    refuse(errorTexts.moduleExports, node);
}

function rewrite(
  source: ts.SourceFile,
  node: ts.Node,
  depth: number,
  rewriting: Lowering & { counts: Edit[] },
  refuse: Refuse,
): void {
  // `return f(x)` → `return __last=(f(x))`, so that every engine keeps the caller on the stack.
  const value = returnedCall(node, source);
  // The space is for `return[…]` and `return(…)`.
  if (value) rewriting.edits.push(...wrapExpression(value, depth, " __last=("));
  if (ts.isClassLike(node)) rewriting.edits.push(...reportConstructorErrors(source, node, depth));
  if (ts.isBinaryExpression(node)) rewritePower(source, node, depth, rewriting.edits, refuse);
  else if (ts.isIterationStatement(node, false)) countRounds(source, node, depth, rewriting.counts);
  else if (ts.isClassLike(node)) lowerParameterProperties(source, node, rewriting, refuse);
  else if (ts.isTypeAssertionExpression(node)) lowerAssertion(source, node, depth, rewriting);
  else if (ts.isExportDeclaration(node)) dropExportedTypes(source, node, rewriting);
  else if (ts.isSourceFile(node))
    lowerDeclarations(source, node.statements, rewriting, refuse, "file");
  else if (ts.isBlock(node) || ts.isCaseOrDefaultClause(node))
    lowerDeclarations(source, node.statements, rewriting, refuse, "block");
  else if (ts.isModuleBlock(node))
    lowerDeclarations(source, node.statements, rewriting, refuse, "namespace");
  if (ts.isSourceFile(node)) {
    separateExports(node, rewriting.edits);
    rewriting.edits.push(...node.statements.flatMap((each) => splitExport(node, each)));
  }
}

/**
 * `emit` turns `export const {a} = b` into `({a} = b)`, which would continue a previous statement
 * that has no semicolon.
 */
function separateExports(source: ts.SourceFile, edits: Edit[]): void {
  for (const statement of source.statements.slice(1)) {
    const isExported =
      ts.isVariableStatement(statement) && hasModifier(statement, ts.SyntaxKind.ExportKeyword);
    if (isExported && source.text[statement.pos - 1] !== ";")
      edits.push(createInsertion(statement.getStart(source), ";"));
  }
}

/**
 * `export const a = 1, b = 2` → `export const a = 1;export const b = 2`, because `emit` would leave
 * `b` undeclared.
 */
function splitExport(source: ts.SourceFile, statement: ts.Statement): Edit[] {
  if (!ts.isVariableStatement(statement) || isErased(statement)) return [];
  if (!hasModifier(statement, ts.SyntaxKind.ExportKeyword)) return [];

  const { declarationList } = statement;
  const keyword = declarationList.getFirstToken(source)!.getText(source);
  // A declaration's range begins right after its comma.
  return declarationList.declarations
    .slice(1)
    .map(({ pos }) => ({ at: pos - 1, end: pos, text: `;export ${keyword} ` }));
}

/**
 * `a ** b` → `__pow(a , b)`. Engines round powers differently, so the harness has its own `pow`.
 */
function rewritePower(
  source: ts.SourceFile,
  { left, operatorToken, end }: ts.BinaryExpression,
  depth: number,
  edits: Edit[],
  refuse: Refuse,
): void {
  const assigns = operatorToken.kind === ts.SyntaxKind.AsteriskAsteriskEqualsToken;
  if (!assigns && operatorToken.kind !== ts.SyntaxKind.AsteriskAsteriskToken) return;
  const start = left.getStart(source);
  if (assigns && !ts.isIdentifier(left)) return refuse(errorTexts.power, left);
  const [open, close] = wrapExpression([start, end], depth, "__pow(");
  edits.push(...(assigns ? [] : [open]), close);
  edits.push({
    at: operatorToken.getStart(source),
    end: operatorToken.end,
    text: assigns ? `=__pow(${(left as ts.Identifier).text},` : ",",
  });
}

function countRounds(
  source: ts.SourceFile,
  loop: ts.IterationStatement,
  depth: number,
  counts: Edit[],
): void {
  const { statement } = loop;
  const start = statement.getStart(source);
  const count = `if(--__rounds<0)__loop(${positionOf(source, loop.getStart(source)).line});`;
  if (ts.isBlock(statement)) {
    counts.push(createInsertion(start + 1, count));
  } else {
    counts.push({ at: start, end: start, text: `{${count}`, nests: { side: "open", depth } });
    counts.push({
      at: statement.end,
      end: statement.end,
      text: "}",
      nests: { side: "close", depth },
    });
  }
}
