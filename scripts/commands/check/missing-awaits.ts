/** Finds the promises that a Vitest file drops, so that its test goes on too early. */
import ts from "typescript";
import { listNodes, locate, parseFile } from "@/lib/grader/publish/syntax";

export function findMissingAwaits(name: string, text: string): string[] {
  const statements = listNodes(parseFile(name, text)).filter(ts.isExpressionStatement);
  return statements.flatMap(({ expression }) => {
    const message = ts.isCallExpression(expression) && describeDropped(expression);
    return message ? `${locate(expression)}: ${message}` : [];
  });
}

function describeDropped(call: ts.CallExpression): string | undefined {
  const [first, ...rest] = listChain(call);
  if (first === "simulate")
    return "nothing waits for this simulate(), so the test goes on before it ends. Return it, or add `await`.";
  const modifier = rest.find((name) => name === "resolves" || name === "rejects");
  if (first !== "expect" || !modifier) return undefined;
  return `nothing waits for this \`${modifier}\`, so the test goes on before it is checked, and Vitest's result may differ from the lab's. Add \`await\`.`;
}

/** Lists the names in a chain of calls. For `expect(a).not.toBe(b)`, they are expect, not and toBe. */
function listChain(node: ts.Expression): string[] {
  if (ts.isCallExpression(node)) return listChain(node.expression);
  if (ts.isPropertyAccessExpression(node)) return [...listChain(node.expression), node.name.text];
  return [node.getText()];
}
