import type { ASTNode } from "@marcbachmann/cel-js";
import type { JSONSchemaProps } from "@reconcile/api";
import { notSimulated } from "./functions";
import { isTimeGetter, offsetOf } from "./times";
import { fieldOf, scalarTypeOf, valuesOf } from "./values";

/** An expression that Kubernetes would not compile. */
export class CompileError extends Error {
  /** Shows the place as cel-go does. */
  constructor(problem: string, source: string, position: number) {
    const lines = source.slice(0, position).split("\n");
    const column = lines.at(-1)!.length;
    const line = source.split("\n")[lines.length - 1];
    super(
      `ERROR: <input>:${lines.length}:${column + 1}: ${problem}\n | ${line}\n | ${".".repeat(column)}^`,
    );
  }
}

export interface Findings {
  /** Undefined if the schema doesn't tell. */
  readonly type: string | undefined;
  readonly usesOldSelf: boolean;
  /** A function that the expression needs and this cluster lacks. */
  readonly missing: string | undefined;
}

type Scope = ReadonlyMap<string, JSONSchemaProps | undefined>;

export const comprehensions = ["all", "exists", "exists_one", "map", "filter"];
const comparisons = ["==", "!=", "<", "<=", ">", ">="];
const literalTypes: Readonly<Record<string, string>> = {
  string: "string",
  bigint: "integer",
  number: "number",
  boolean: "boolean",
};

/**
 * Follows an expression's fields through the schema of `self`. The library evaluates `self` as a dynamic value, so it
 * can't find misspelled fields and comparisons of different types by itself.
 * @throws CompileError
 */
export function check(
  ast: ASTNode,
  self: JSONSchemaProps,
  oldSelf: JSONSchemaProps | undefined,
  functions: ReadonlySet<string>,
  selfName: string,
): Findings {
  let usesOldSelf: boolean = false;
  let missing: string | undefined = undefined;

  function schemaOf(node: ASTNode, scope: Scope, reportAt?: number): JSONSchemaProps | undefined {
    const visit = (inner: ASTNode) => schemaOf(inner, scope);
    const fail = (problem: string, position: number) =>
      new CompileError(problem, node.input, position);
    switch (node.op) {
      case "value":
        return { type: literalTypes[typeof node.args] };
      case "id":
        usesOldSelf ||= node.args === "oldSelf";
        if (!scope.has(node.args) && notSimulated.has(node.args)) missing ??= node.args;
        return scope.get(node.args);
      case ".": {
        const target = visit(node.args[0]);
        const name = node.args[1];
        if (target?.type !== "object") return undefined;
        const field =
          fieldOf(target, name) ?? fieldOf(target, name.replace(/^__([a-z]+)__$/, "$1"));
        if (!field) {
          throw fail(
            `undefined field '${name}'`,
            reportAt ?? node.input.lastIndexOf(".", node.end - 1),
          );
        }
        return field;
      }
      case "[]": {
        const [target] = node.args.map(visit);
        return target && (target.items ?? valuesOf(target));
      }
      case "call":
      case "rcall": {
        const name = node.args[0];
        const args = node.args.at(-1) as ASTNode[];
        const receiver = node.op === "rcall" ? visit(node.args[1]) : undefined;
        const opening = node.input.indexOf(
          "(",
          node.op === "rcall" ? node.args[1].end : node.start,
        );

        const isComprehension = node.op === "rcall" && comprehensions.includes(name);
        const needsZone =
          isTimeGetter(name) &&
          args.some((zone) => zone.op !== "value" || offsetOf(zone.args) === undefined);
        if (
          notSimulated.has(name) ||
          needsZone ||
          (isComprehension && name !== "map" && args.length === 3)
        )
          missing ??= name;
        else if (!missing && !functions.has(name))
          throw fail(`undeclared reference to '${name}' (in container '')`, opening);

        const [variable, ...body] = args;
        if (isComprehension && variable?.op === "id") {
          for (const one of body)
            schemaOf(one, new Map(scope).set(variable.args, missing ? undefined : receiver?.items));
        } else {
          for (const one of args) schemaOf(one, scope, name === "has" ? opening : undefined);
        }
        return name === "size" ? { type: "integer" } : undefined;
      }
      default: {
        const operands = [node.args].flat(2).filter((one) => typeof one === "object");
        const [left, right] = operands.map(visit).map((one) => one && scalarTypeOf(one));
        if (!comparisons.includes(node.op) || !left || !right || left === right) return undefined;
        // Only the order of an int and a double is defined.
        if (/^[<>]/.test(node.op) && [left, right].sort().join() === "double,int") return undefined;
        throw fail(
          `found no matching overload for '_${node.op}_' applied to '(${left}, ${right})'`,
          node.input.indexOf(node.op, operands[0]!.end),
        );
      }
    }
  }

  const result = schemaOf(
    ast,
    new Map([
      [selfName, self],
      ["oldSelf", oldSelf],
    ]),
  );
  return { type: result && (scalarTypeOf(result) ?? result.type), usesOldSelf, missing };
}
