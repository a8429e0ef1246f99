/** Finds the checks in a test's source that can never fail in a lab. */
import path from "node:path";
import ts from "typescript";
import { listModuleIds, toFileName } from "@/lib/contract/module-ids";
import type { SourceFiles } from "@/lib/contract/report";
import type { TestFile } from "@/lib/contract/test-sources";
import { dropsAssertion, hasAssertion, isAsync } from "@/lib/grader/publish/assertion-syntax";
import { listNodes, locate } from "@/lib/grader/publish/syntax";
import type { TestSource } from "@/lib/grader/publish/vitest/modules";
import { SelfComparisons } from "./self-comparisons";

const reasons = {
  source: "reads a function's source, which a lab hides. Test what the function does.",
  time: "measures how long code runs, but in a lab only timers take time. Count calls or comparisons, or rely on the limit on fuel.",
  matcher: "calls no matcher, so it checks nothing. Add one, as in expect(value).toBe(true).",
  comparison: "drops the result of a comparison, so it checks nothing. Pass it to `expect`.",
  itself:
    "compares a value with itself, so it cannot fail. `sort` and `reverse` change their array, and `=` makes no copy. Compare with a literal, or with an earlier copy, as in expect(list).toEqual([...list].sort()).",
  unawaited:
    "drops a promise that leads to an assertion, so the test passes if that never runs. Add `await`, in a `for` loop if there are several.",
  caught:
    "`catch` drops the failure of the assertion before it. Remove it, or use toThrow() if you expect an error.",
  prototype:
    "spies on a class, but inside simulate() each process has its own copy of that. Spy on the process's component.",
  frozen: "asks a matcher whether a value is frozen, which it cannot see. Use Object.isFrozen.",
};

const clockReading =
  /^(performance\.now\(\)|Date\.now\(\)|\+?new Date(\(\))?(\.(getTime|valueOf)\(\))?)$/;
const fakeTimeCall = /\.(advanceTimers|run\w+Timers|setSystemTime)/;
const timerUse = /\b(setTimeout|setInterval|AbortSignal|simulate|waitFor)\b/;
const frozenMatcher =
  /^expect\b.*\.(frozen|sealed|extensible)$|^assert\.\w*(frozen|sealed|extensible)$/is;
const vitestDefaultTimeoutMs = 5_000;

/**
 * Searches the files of a lab that has a tests.ts.
 * @returns a line for each finding, which starts with its file and line
 */
export function findVoidChecksInSuite(files: readonly TestFile[], solution: SourceFiles): string[] {
  const modules = new Map(files.map(({ path, text }) => [path, { text, imports: new Map() }]));
  return describeEach(createProgram(modules, {}), modules, solution, (node) =>
    dropsAssertion(node) || dropsAssertionsInLoop(node) ? reasons.unawaited : findIdleCheck(node),
  );
}

/** The same for a Vitest lab, which waits for a dropped promise by itself. */
export function findVoidChecksInVitestFiles(
  modules: ReadonlyMap<string, TestSource>,
  solution: SourceFiles,
): string[] {
  const program = createProgram(modules, solution);
  const checker = program.getTypeChecker();
  const texts = [...Object.values(solution), ...[...modules.values()].map(({ text }) => text)];
  const hasTimers = texts.some((text) => timerUse.test(text));
  const findReason = (node: ts.Node): string | undefined => {
    if (readsSource(node, checker)) return reasons.source;
    if (dropsFailure(node)) return reasons.caught;
    if (spiesOnPrototype(node) && /\bsimulate\b/.test(node.getSourceFile().text))
      return reasons.prototype;
    if (measuresWork(node, checker, hasTimers) || limitsSyncTest(node)) return reasons.time;
    const isFrozenCheck = ts.isPropertyAccessExpression(node) && frozenMatcher.test(node.getText());
    return isFrozenCheck ? reasons.frozen : findIdleCheck(node);
  };
  return describeEach(program, modules, solution, findReason);
}

/** A lab's test files and their helpers, by path. */
type TestModules = ReadonlyMap<string, Pick<TestSource, "text" | "imports">>;

function describeEach(
  program: ts.Program,
  modules: TestModules,
  solution: SourceFiles,
  findReason: (node: ts.Node) => string | undefined,
): string[] {
  const selfComparisons = new SelfComparisons(program.getTypeChecker(), solution);
  const sources = [...modules.keys()].flatMap((name) => program.getSourceFile(name) ?? []);
  const lines = sources.flatMap(listNodes).flatMap((node) => {
    const reason = selfComparisons.includes(node) ? reasons.itself : findReason(node);
    return reason ? [`${locate(node)}: this ${reason}`] : [];
  });
  return [...new Set(lines)];
}

/** The program has no library of built-ins, because it only has to recognize functions and variables. */
function createProgram(modules: TestModules, solution: SourceFiles): ts.Program {
  const texts = new Map([["built-ins.d.ts", "interface Function {}"]]);
  for (const [name, { text }] of modules) if (!name.endsWith(".json")) texts.set(name, text);
  for (const [name, text] of Object.entries(solution)) texts.set(`solution/${name}`, text);
  const resolve = (specifier: string, importer: string): string | undefined => {
    const imports = [...(modules.get(importer)?.imports ?? [])];
    const target = imports.find(([{ text }]) => text === specifier)?.[1];
    if (target && "helper" in target) return target.helper;
    const relative = path.posix.join(path.posix.dirname(importer), specifier);
    const ids =
      target && "student" in target ? [`solution/${target.student}`] : listModuleIds(relative);
    return ids.map(toFileName).find((name) => texts.has(name));
  };
  const host: ts.CompilerHost = {
    getSourceFile: (name, options) =>
      ts.createSourceFile(name, texts.get(name) ?? "", options, true),
    resolveModuleNames: (specifiers, importer) =>
      specifiers.map((specifier) => {
        const resolvedFileName = resolve(specifier, importer);
        return resolvedFileName ? { resolvedFileName } : undefined;
      }),
    fileExists: (name) => texts.has(name),
    readFile: (name) => texts.get(name),
    writeFile: () => {},
    getDefaultLibFileName: () => "",
    getCurrentDirectory: () => "",
    getCanonicalFileName: (name) => name,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => "\n",
  };
  // In strict mode, an optional function's type includes `undefined`, and so has no signatures.
  return ts.createProgram([...texts.keys()], { noLib: true, allowJs: true, strict: false }, host);
}

function findIdleCheck(node: ts.Node): string | undefined {
  if (lacksMatcher(node)) return reasons.matcher;
  const result = ts.isExpressionStatement(node) ? node.expression : node;
  const isDropped = result !== node && ts.isBinaryExpression(result);
  return isDropped && /^(?:[=!]==?|[<>]=?)$/.test(result.operatorToken.getText())
    ? reasons.comparison
    : undefined;
}

function dropsAssertionsInLoop(node: ts.Node): boolean {
  if (!ts.isCallExpression(node) || !node.expression.getText().endsWith(".forEach")) return false;
  return node.arguments.some((callback) => isAsync(callback) && hasAssertion(callback));
}

/** Recognizes `expect(value);` and `expect(value).toBeTruthy;`. Chai's properties, such as `to.be.true`, do assert. */
function lacksMatcher(node: ts.Node): boolean {
  const { parent = node } = node;
  // A named helper may return `expect(value)`, so that its caller adds the matcher.
  const isCallback = ts.isArrowFunction(parent) && ts.isCallExpression(parent.parent);
  const isResult = isCallback && ts.isExpression(node);
  let chain = ts.isExpressionStatement(node) ? node.expression : isResult ? node : undefined;
  if (chain && ts.isAwaitExpression(chain)) chain = chain.expression;
  while (
    chain &&
    ts.isPropertyAccessExpression(chain) &&
    /^(to[A-Z]\w*|not|resolves|rejects)$/.test(chain.name.text)
  )
    chain = chain.expression;
  return (
    chain !== undefined &&
    ts.isCallExpression(chain) &&
    /^(?:\w+\.)?expect(?:\.soft)?$/.test(chain.expression.getText())
  );
}

/** Whether this is a `catch` after which the test cannot tell whether its last assertion has held. */
function dropsFailure(node: ts.Node): boolean {
  if (!ts.isCatchClause(node)) return false;

  const last = node.parent.tryBlock.statements.at(-1)?.getText() ?? "";
  const onlyLogs = node.block.statements.every((each) => each.getText().startsWith("console."));
  return onlyLogs && /\b(expect|assert)[.(]/.test(last);
}

function spiesOnPrototype(node: ts.Node): boolean {
  if (!ts.isCallExpression(node) || !node.expression.getText().endsWith(".spyOn")) return false;
  return node.arguments[0]?.getText().endsWith(".prototype") ?? false;
}

function readsSource(node: ts.Node, checker: ts.TypeChecker): boolean {
  if (ts.isPropertyAccessExpression(node) && node.getText() === "Function.prototype.toString")
    return true;
  return listStringified(node).some((value) => {
    const type = checker.getTypeAtLocation(value);
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
    const ownMethod = type.getProperties().some(({ name }) => name === "toString");
    return (signatures.length > 0 || type.symbol?.name === "Function") && !ownMethod;
  });
}

/** The values that this node turns into text. */
function listStringified(node: ts.Node): readonly ts.Node[] {
  if (ts.isTemplateSpan(node))
    return ts.isTaggedTemplateExpression(node.parent.parent) ? [] : [node.expression];
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken)
    return [node.left, node.right];
  if (ts.isPropertyAccessExpression(node) && node.name.text === "toString")
    return [node.expression];
  return ts.isCallExpression(node) && node.expression.getText() === "String" ? node.arguments : [];
}

/** Whether this subtracts two readings of the clock, between which no timer can have fired. */
function measuresWork(node: ts.Node, checker: ts.TypeChecker, hasTimers: boolean): boolean {
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.MinusToken)
    return false;
  const [end, start] = [node.left, node.right].map((side) => findReading(side, checker));
  if (!start || !end) return false;
  const between = node.getSourceFile().text.slice(start.end, end.getStart());
  if (fakeTimeCall.test(between)) return false;
  return !hasTimers || !/\bawait\b|=>|\bfunction\b/.test(between);
}

function findReading(value: ts.Node, checker: ts.TypeChecker): ts.Node | undefined {
  if (clockReading.test(value.getText())) return value;
  const declaration = checker.getSymbolAtLocation(value)?.valueDeclaration;
  const initial = declaration && ts.isVariableDeclaration(declaration) && declaration.initializer;
  return initial && clockReading.test(initial.getText()) ? initial : undefined;
}

/** Whether this declares a test that waits for nothing, with a shorter timeout than usual. */
function limitsSyncTest(node: ts.Node): boolean {
  if (!ts.isCallExpression(node) || !/^(it|test)\b/.test(node.expression.getText())) return false;
  const [, ...rest] = node.arguments;
  const body = rest.find(ts.isFunctionLike);
  const options = rest.find((each) => each !== body)?.getText() ?? "";
  const timeout = /(?:^|\btimeout:\s*)([\d_]+)/.exec(options)?.[1]?.replaceAll("_", "");
  const waits = /\b(async|return|done|then|resolves|rejects)\b/.test(body?.getText() ?? "async");
  return !waits && Number(timeout) > 0 && Number(timeout) < vitestDefaultTimeoutMs;
}
