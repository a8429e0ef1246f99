import {
  Environment,
  Optional,
  ParseError,
  type ASTNode,
  type ParseResult,
} from "@marcbachmann/cel-js";
import type { JSONSchemaProps } from "@reconcile/api";
import { messageOf } from "@/lib/contract/message-of";
import { check, CompileError, comprehensions, type Findings } from "./checker";
import { registerKubernetesFunctions } from "./functions";
import { stringLiteral } from "./string-literal";
import { withOwnTimeFunctions } from "./times";
import { toCel } from "./values";

/** The cost that the rules for one object may still run up. One unit is one item that a comprehension visits. */
export interface Budget {
  remaining: number;
}

export interface Expression extends Findings {
  /**
   * Don't call it if a function is `missing`. Throws an Error with upstream's message, where that is known.
   * @param oldSelf undefined if there is no old value
   */
  evaluate(self: unknown, oldSelf: unknown, budget: Budget): unknown;
}

/** The argument that the library passes to a macro. */
interface Evaluator {
  check(node: ASTNode, context: unknown): unknown;
  getType(name: string): unknown;
  run(node: ASTNode, context: unknown): unknown;
}

/** The library's own `has` accepts only chains of fields, and rules write `has(self.ports[0].name)`. */
function hasField({ args: [selection] }: { args: ASTNode[] }) {
  if (selection?.op !== ".") throw new ParseError("invalid argument to has() macro", selection);
  const [target, name] = selection.args;
  return {
    async: false,
    typeCheck: (checker: Evaluator, _macro: unknown, context: unknown) => (
      checker.check(target, context),
      checker.getType("bool")
    ),
    evaluate(evaluator: Evaluator, _macro: unknown, context: unknown) {
      const found = evaluator.run(target, context);
      const object: unknown = found instanceof Optional ? found.orValue(new Map()) : found;
      return object instanceof Map ? object.has(name) : Object.hasOwn(object as object, name);
    },
  };
}

const rewritten = new RegExp(
  `${stringLiteral.source}|//.*|\\.\\s*(${comprehensions.join("|")})(?=\\s*\\()|\\.\\s*(matches)(?=\\s*\\()|\\b(has)(?=\\s*\\()|\\.__([a-z]+)__\\b`,
  "g",
);

/** The library's built-in functions can't be replaced, so an expression is made to call ours by other names. */
const adapted = (source: string) =>
  withOwnTimeFunctions(source).replace(
    rewritten,
    (all, comprehension?: string, matches?: string, has?: string, keyword?: string) => {
      if (comprehension) return `.charged().${comprehension}`;
      if (matches) return ".matchesRE2";
      if (has) return "hasField";
      return keyword ? `.${keyword}` : all;
    },
  );

/** The library's errors know their place and have a message without it. */
const detailsOf = (error: unknown) => {
  const { summary = messageOf(error), range, code } = error as ParseError;
  return { summary, position: range?.start ?? 0, code };
};

export class Compiler {
  readonly #environment = new Environment({
    enableOptionalTypes: true,
    homogeneousAggregateLiterals: false,
  });
  readonly #functions: ReadonlySet<string>;
  readonly #selfName: string;
  /** Of the evaluation that is running. */
  #budget: Budget = { remaining: 0 };

  /** @param selfName the variable by which an expression refers to its value */
  constructor(selfName = "self") {
    this.#selfName = selfName;
    const environment = this.#environment
      .registerVariable(selfName, "dyn")
      .registerVariable("oldSelf", "dyn");
    const charged = (collection: unknown[] | Map<unknown, unknown>) => {
      this.#budget.remaining -= Array.isArray(collection) ? collection.length : collection.size;
      if (this.#budget.remaining < 0) throw new Error("cost limit exceeded");
      return collection;
    };
    environment
      .registerFunction("list.charged(): dyn", charged)
      .registerFunction("map.charged(): dyn", charged);
    environment.registerFunction("hasField(ast): bool", hasField);
    let equals: ParseResult | undefined;
    registerKubernetesFunctions(environment, (self, oldSelf) => {
      this.#budget.remaining--;
      if (this.#budget.remaining < 0) throw new Error("cost limit exceeded");
      return (
        (equals ??= environment.parse(`${selfName} == oldSelf`))({ [selfName]: self, oldSelf }) ===
        true
      );
    });
    this.#functions = new Set(environment.getDefinitions().functions.map(({ name }) => name));
  }

  compile(source: string, schema: JSONSchemaProps, optionalOldSelf: boolean): Expression {
    const findings = check(
      this.#parse(source).ast,
      schema,
      optionalOldSelf ? undefined : schema,
      this.#functions,
      this.#selfName,
    );
    const program = findings.missing ? undefined : this.#parse(adapted(source));
    const { error, type } = program?.check() ?? {};
    if (error) {
      const { summary, code } = detailsOf(error);
      const variable = code === "unknown_variable" && summary.split(" ").at(-1);
      if (!variable) throw new CompileError(summary, source, 0);
      const position = Math.max(0, source.search(new RegExp(`(?<![\\w.])${variable}\\b`)));
      throw new CompileError(
        `undeclared reference to '${variable}' (in container '')`,
        source,
        position,
      );
    }
    const convert = (value: unknown) =>
      toCel(value, schema, (text) => this.convert("duration", text));
    return {
      ...findings,
      type: type === "dyn" ? findings.type : type,
      evaluate: (self, oldSelf, budget) => {
        this.#budget = budget;
        try {
          const old = oldSelf === undefined || !findings.usesOldSelf ? undefined : convert(oldSelf);
          return program!({
            [this.#selfName]: convert(self),
            oldSelf: optionalOldSelf ? Optional.of(old) : old,
          }) as unknown;
        } catch (cause) {
          throw new Error(detailsOf(cause).summary.replace(/^No such key/, "no such key"), {
            cause,
          });
        }
      },
    };
  }

  /** Returns the CEL value that a text stands for. */
  convert(type: "duration" | "quantity", text: string): unknown {
    return this.#environment.evaluate(`${type}(oldSelf)`, { oldSelf: text });
  }

  #parse(source: string): ParseResult {
    try {
      return this.#environment.parse(source);
    } catch (error) {
      const { summary, position } = detailsOf(error);
      throw new CompileError(`Syntax error: ${summary}`, source, position);
    }
  }
}

let compiler: Compiler | undefined;

/**
 * Compiles an expression about a value with this schema. The first call loads the library.
 * @throws CompileError
 */
export const compile = (
  source: string,
  schema: JSONSchemaProps,
  optionalOldSelf = false,
): Expression => (compiler ??= new Compiler()).compile(source, schema, optionalOldSelf);
