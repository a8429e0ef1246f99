/** Finds the invariants that look for a violation in a collection that is always empty. */
import ts from "typescript";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";
import { auditLab, type Audit, type AuditedLab } from "./audit";
import type { Place } from "./calls";
import type { Mistake } from "./test-audit";

interface TestMistake extends Mistake {
  readonly test: string;
}

interface Loop {
  /** This is evaluated when the loop is reached. */
  readonly head: ts.Node;
  /** This runs for each item. */
  readonly body: ts.Statement | ts.Expression;
}

const searchMethod = /^(some|every|find\w*|filter|forEach|flatMap)$/;
/** A selection, such as all other leaders, may be empty because the solution is correct. */
const selection = /\.(filter|slice)\(/;
const throwingFunction = "(()=>{throw Error()})";

const message =
  "With the solution, a loop in this invariant never has an item, so it checks nothing. Make sure that the test fills what it loops over.";

export async function findEmptyLoops(lab: AuditedLab, audit: Audit): Promise<TestMistake[]> {
  if (!audit.hasPassed) return [];
  const mistakes: TestMistake[] = [];
  for (const [code, { test, at, tests }] of groupInvariants(audit))
    if (await hasEmptyLoop(lab, code, tests)) mistakes.push({ test, at, message });
  return mistakes;
}

/** Tests share an invariant through a helper, and it is enough if one of them fills its loops. */
function groupInvariants({ tests }: Audit) {
  const byCode = new Map<string, { test: string; at: Place | undefined; tests: string[] }>();
  for (const [id, test] of tests)
    for (const { at, code } of test.listInvariants()) {
      const group = byCode.get(code) ?? { test: id, at, tests: [] };
      byCode.set(code, group);
      group.tests.push(id);
    }
  return byCode;
}

/** Repeats the tests with an exception in place of a part of each loop, to see whether that part runs. */
async function hasEmptyLoop(lab: AuditedLab, code: string, only: string[]): Promise<boolean> {
  if (!lab.bundle.includes(code)) return false;
  const expression = `(${code})`;
  const isReached = async (node: ts.Node, replacement: string): Promise<boolean> => {
    const changed =
      expression.slice(1, node.getStart()) + replacement + expression.slice(node.end, -1);
    const bundle = lab.bundle.replaceAll(code, () => changed);
    const { hasPassed } = await auditLab({ ...lab, bundle }, { only, failFast: true });
    return !hasPassed;
  };
  const nodes = listNodes(parseFile("invariant.js", expression));
  for (const { head, body } of nodes.flatMap((node) => readLoop(node) ?? [])) {
    if (selection.test(head.getText())) continue;
    const throwingBody = ts.isStatement(body) ? "{throw Error()}" : throwingFunction;
    if (await isReached(body, throwingBody)) continue;
    // A loop that is never reached may only describe a violation.
    if (await isReached(head, ` ${throwingFunction}.call()`)) return true;
  }
  return false;
}

function readLoop(node: ts.Node): Loop | undefined {
  if (ts.isForOfStatement(node) || ts.isForInStatement(node))
    return { head: node.expression, body: node.statement };
  // A loop that starts later, as in a comparison of pairs, is a selection too.
  if (ts.isForStatement(node) && node.condition && /=\s*0$/.test(node.initializer?.getText() ?? ""))
    return { head: node.condition, body: node.statement };
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression))
    return undefined;
  const { expression: head, name } = node.expression;
  const [body] = node.arguments;
  return body && ts.isFunctionLike(body) && searchMethod.test(name.text)
    ? { head, body }
    : undefined;
}
