import { get } from "./chart";
import { isTrue, typeOf } from "./go";
import type { Functions } from "./signature";
import { isMap } from "./strategic";
import { TemplateError, type Operand, type Pipeline, type Templates } from "./syntax";

export interface Environment {
  readonly templates: Templates;
  readonly functions: Functions;
  /** Makes a missing key an error. */
  readonly strict?: boolean;
}

/** The values that a pipeline can use: the dot (`.`) and the variables. */
export class Scope {
  readonly dot: unknown;
  readonly #parent: Scope | undefined;
  readonly #variables = new Map<string, unknown>();

  /** With a parent, the scope also sees the parent's variables. Without one, `$` is set to `dot`. */
  constructor(dot: unknown, parent?: Scope) {
    this.dot = dot;
    this.#parent = parent;
    if (parent === undefined) this.#variables.set("$", dot);
  }

  /**
   * Binds the pipeline's variables to these values, in order. `:=` declares them in this scope, and
   * `=` updates existing ones.
   */
  bind({ variables, assigns }: Pipeline, ...values: unknown[]): void {
    variables.forEach((name, i) =>
      (assigns ? this.#owner(name) : this).#variables.set(name, values[i]),
    );
  }

  read(name: string): unknown {
    return this.#owner(name).#variables.get(name);
  }

  #owner(name: string): Scope {
    if (this.#variables.has(name)) return this;
    if (this.#parent === undefined) throw new TemplateError("exec", `undefined variable: ${name}`);
    return this.#parent.#owner(name);
  }
}

/** The value of a pipeline, or undefined if it has none. Doesn't set the pipeline's variables. */
export function evaluate(pipeline: Pipeline, scope: Scope, env: Environment): unknown {
  try {
    let piped: Lazy[] = [];
    for (const [first, ...rest] of pipeline.commands) {
      if (first.kind === "literal" && first.value === null) throw new Error("nil is not a command");
      const args = rest.map((operand) => () => valueOf(operand, [], scope, env));
      const value = valueOf(first, [...args, ...piped], scope, env);
      piped = [() => value ?? undefined];
    }
    return piped[0]?.();
  } catch (error) {
    if (error instanceof TemplateError && error.kind !== "parse") throw error;
    throw new TemplateError("exec", `${pipeline.where}: ${(error as Error).message}`);
  }
}

type Lazy = () => unknown;
const force = (args: Lazy[]) => args.map((arg) => arg());

function valueOf(operand: Operand, args: Lazy[], scope: Scope, env: Environment): unknown {
  let value = scope.dot;
  if (operand.kind === "literal") value = operand.value ?? undefined;
  else if (operand.kind === "variable") value = scope.read(operand.name);
  else if (operand.kind === "function") value = call(operand.name, args.splice(0), env);
  else if (operand.kind === "group") {
    value = evaluate(operand.pipeline, scope, env);
    scope.bind(operand.pipeline, value);
  }
  for (const name of operand.fields) {
    // This makes `(.a).b` safe when `a` is missing, while `.a.b` is an error.
    if (value === undefined && !env.strict) return undefined;
    if (value === null) throw new Error(`nil pointer evaluating interface {}.${name}`);
    if (!isMap(value)) throw new Error(`can't evaluate field ${name} in type ${typeOf(value)}`);
    if (env.strict && !Object.hasOwn(value, name))
      throw new Error(`map has no entry for key "${name}"`);
    value = get(value, name) ?? null;
    if (typeof value === "function") value = value(...force(args.splice(0)));
  }
  if (args.length > 0) throw new Error("can't give argument to non-function");
  return value;
}

function call(name: string, args: Lazy[], { functions }: Environment): unknown {
  if (name === "and" || name === "or") {
    if (args.length === 0) throw new Error(`wrong number of args for ${name}`);
    let value: unknown;
    for (const arg of args) {
      value = arg();
      if (isTrue(value) === (name === "or")) break;
    }
    return value;
  }
  const [run, values] = [functions[name], force(args)];
  if (run === undefined) throw new Error(`function "${name}" not defined`);
  try {
    return run(...values);
  } catch (error) {
    if (error instanceof TemplateError) throw error;
    throw new Error(`error calling ${name}: ${(error as Error).message}`);
  }
}
