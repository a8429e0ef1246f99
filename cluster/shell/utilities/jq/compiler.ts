import { CommandError, limited, NotSimulated } from "../../process";
import { TokenReader } from "../token-reader";
import {
  collectResults,
  createAlternativeFilter,
  createAssignmentFilter,
  bindVariable,
  combineResults,
  createIfFilter,
  constant,
  counted,
  defineFunction,
  identity,
  createIndexFilter,
  iterated,
  lookUp,
  objectOf,
  optional,
  pipeFilters,
  spellingOf,
  tried,
  type Callable,
  type Filter,
  type Scope,
} from "./filters";
import { formats } from "./formats";
import { spellingAt, type Spelling } from "./spellings";
import { index, isTruthy, operate, scalarOf, type Json } from "./values";

/** Binds the variables of `$x`, `[$a, $b]` or `{key: $x}`. */
type Binder = (value: Json, scope: Scope, spelling?: Spelling) => Scope;

/** In yq, a comma binds weaker than a pipe, arithmetic has no precedence, and scalars are compared as text. */
export type Dialect = "jq" | "yq";

const asText = (value: Json): Json => (typeof value === "object" ? value : String(value));
const identifier = /[A-Za-z_]\w*/y;
const variable = /\$[A-Za-z_]\w*/y;
const toBooleanFilter = (filter: Filter) => combineResults([filter], ([value]) => isTruthy(value!));

/** Compiles a jq program to a filter. */
export class Compiler extends TokenReader {
  /** The variables and functions that are in scope where the parser is. */
  readonly #names: string[];
  readonly #builtin: (name: string) => Callable | undefined;
  readonly #isYq: boolean;

  constructor(
    source: string,
    variables: readonly string[],
    builtin: (name: string) => Callable | undefined,
    dialect: Dialect = "jq",
  ) {
    super(source, /(?:\s|#.*)*/y, 3);
    this.#names = [...variables];
    this.#builtin = builtin;
    this.#isYq = dialect === "yq";
  }

  compile(): Filter {
    const filter = this.peek(/[^]/y) ? this.#pipe() : identity;
    if (this.peek(/[^]/y)) this.unexpected();
    return filter;
  }

  /** Compiles `name(parameters): body;`, and returns a function that adds it to a scope. */
  definition(): (scope: Scope) => Scope {
    const name = this.expect(identifier);
    const parameters = this.take(/\(/y)
      ? this.#separated(/;/y, /\)/y, () => this.expect(/\$?\w+/y))
      : [];
    const signature = `${name}/${parameters.length}`;
    this.#names.push(signature);
    this.expect(/:/y);
    const body = this.#withNames(
      [...parameters, ...parameters.map((one) => `${one.replace("$", "")}/0`)],
      () => this.#pipe(),
    );
    this.expect(/;/y);
    return defineFunction(signature, parameters, body);
  }

  #withNames<T>(names: readonly string[], parse: () => T): T {
    const { length } = this.#names;
    this.#names.push(...names);
    const result = parse();
    this.#names.length = length;
    return result;
  }

  #separated<T>(separator: RegExp, end: RegExp, parse: () => T): T[] {
    const items = [parse()];
    while (this.take(separator) && !this.peek(end)) items.push(parse());
    this.expect(end);
    return items;
  }

  /** @param hasCommas false for the value of an object's entry */
  #pipe(hasCommas = true): Filter {
    return this.nested(() =>
      this.#withNames([], () => {
        if (this.take(/def\b/y)) {
          const define = this.definition();
          const rest = this.#pipe();
          return (input, path, scope, emit) => rest(input, path, define(scope), emit);
        }
        const item = () => (this.#isYq && hasCommas ? this.#pipe(false) : this.#alternative());
        const items = [item()];
        while (hasCommas && this.take(/,/y)) items.push(item());
        const left: Filter =
          items.length === 1 ? items[0]! : (...args) => items.forEach((one) => one(...args));
        return this.take(/\|/y) ? pipeFilters(left, this.#pipe(hasCommas)) : left;
      }),
    );
  }

  #alternative(): Filter {
    const left = this.#assignment();
    return this.take(/\/\//y)
      ? createAlternativeFilter(
          left,
          this.nested(() => this.#alternative()),
        )
      : left;
  }

  #assignment(): Filter {
    const left = this.#or();
    const sign = this.take(/(?:\/\/|[-|+*/%])?=(?!=)/y)?.slice(0, -1);
    if (sign === undefined) return left;
    return createAssignmentFilter(left, sign, this.#or());
  }

  #or(): Filter {
    let left = this.#and();
    while (this.take(/or\b/y))
      left = createIfFilter(left, constant(true), toBooleanFilter(this.#and()));
    return left;
  }

  #and(): Filter {
    const product = () => this.#binary(/[*%](?!=)|\/(?![/=])/y, () => this.#termOrBinding());
    const sum = () => (this.#isYq ? this.#yqArithmetic() : this.#binary(/[-+](?!=)/y, product));
    const comparison = () => this.#binary(/[=!]=|[<>]=?/y, sum);
    let left = comparison();
    while (this.take(/and\b/y))
      left = createIfFilter(left, toBooleanFilter(comparison()), constant(false));
    return left;
  }

  /** Only sums and products come out the same in any order. */
  #yqArithmetic(): Filter {
    const signs = /[-+*%](?!=)|\/(?![/=])/y;
    let seen = "";
    return this.#binary(signs, () => {
      const operand = this.#termOrBinding();
      seen += this.peek(signs) ?? "";
      if (!/^(.?|\++|\*+)$/.test(seen))
        throw new NotSimulated("arithmetic in several steps without parentheses");
      return operand;
    });
  }

  #binary(signs: RegExp, operand: () => Filter): Filter {
    let left = operand();
    for (;;) {
      const sign = this.take(signs);
      if (!sign) return left;
      const read = this.#isYq && /^[=!]=$/.test(sign) ? asText : (value: Json) => value;
      left = combineResults([left, operand()], ([a, b], _input, { spend }) =>
        operate(sign, read(a!), read(b!), spend),
      );
    }
  }

  /** A term, or `term as $x | body`. */
  #termOrBinding(): Filter {
    const term = this.#term();
    if (!this.take(/as\b/y)) return term;
    return this.#withNames([], () => {
      const bind = this.#binder();
      this.expect(/\|/y);
      const body = this.#pipe();
      return counted((input, path, scope, emit) =>
        term(input, spellingOf(path), scope, (value, at) =>
          body(input, path, bind(value, scope, spellingOf(at)), emit),
        ),
      );
    });
  }

  #binder(): Binder {
    const opening = this.take(/[[{]/y);
    if (!opening) {
      const name = this.expect(variable);
      this.#names.push(name);
      return (value, scope, spelling) => bindVariable(scope, { name, value, spelling });
    }
    let count = 0;
    const entries = this.#separated(/,/y, opening === "[" ? /\]/y : /\}/y, () => {
      const key =
        opening === "["
          ? count++
          : (this.peek(variable)?.slice(1) ??
            this.expect(/\w+ *:|"[^"\\]*" *:/y).replace(/^"|"? *:$/g, ""));
      return [key, this.nested(() => this.#binder())] as const;
    });
    return (value, scope) =>
      entries.reduce(
        (inner, [key, bind]) => bind(index(value, key), inner, spellingAt(value, key)),
        scope,
      );
  }

  #term(): Filter {
    let term = this.#primary();
    for (;;) {
      let suffix: (target: Filter) => Filter;
      if (this.peek(/\.[A-Za-z_]|\. *"/y)) {
        this.at++;
        const key = this.peek(/"/y) ? this.#string() : constant(this.expect(identifier));
        suffix = (target) => createIndexFilter(target, key);
      } else if (this.take(/\.?\[ *\]/y)) suffix = (target) => pipeFilters(target, iterated);
      else if (this.take(/\.?\[/y)) {
        const key = this.#key();
        suffix = (target) => createIndexFilter(target, key);
      } else if (this.take(/\?/y)) suffix = tried;
      else return term;
      term = this.take(/\?/y) ? optional(term, suffix) : suffix(term);
    }
  }

  /** Reads an index or a slice, and its closing bracket. */
  #key(): Filter {
    const start = this.peek(/:/y) ? constant(null) : this.#pipe();
    const end = this.take(/:/y) && (this.peek(/\]/y) ? constant(null) : this.#pipe());
    this.expect(/\]/y);
    return end
      ? combineResults(
          [start, end],
          ([from, to]) => new Map(Object.entries({ start: from!, end: to! })),
        )
      : start;
  }

  #primary(): Filter {
    const number = this.take(/(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/iy);
    if (number) return constant(Number(number), this.#isYq ? number : undefined);
    if (this.take(/\.\./y)) return this.#call("recurse", []);
    if (this.peek(/\.[A-Za-z_"[]/y) || this.take(/\./y)) return identity;
    if (this.take(/-/y)) {
      return combineResults([this.nested(() => this.#term())], ([value], _input, { spend }) =>
        operate("-", 0, value!, spend),
      );
    }
    if (this.peek(/["@]/y)) return this.#string();
    if (this.peek(variable)) return this.#variable();
    if (this.take(/\(/y)) return this.#pipeUntil(/\)/y);
    if (this.take(/\{/y)) return this.#object();
    if (this.take(/\[/y)) {
      if (this.take(/\]/y)) return constant([]);
      const items = this.#pipeUntil(/\]/y);
      return counted((input, path, scope, emit) => emit(collectResults(items, input, scope, path)));
    }
    if (this.peek(/(?:then|elif|else|end|as|and|or|catch)\b/y)) this.unexpected();
    const name = this.expect(identifier);
    if (name === "if") return this.#if();
    if (name === "reduce" || name === "foreach") return this.nested(() => this.#fold(name));
    if (name === "try") {
      return this.nested(() =>
        tried(this.#term(), this.take(/catch\b/y) ? this.#term() : undefined),
      );
    }
    if (/^(true|false|null)$/.test(name)) return constant(scalarOf(name));
    return this.#call(
      name,
      this.take(/\(/y) ? this.#separated(/;/y, /\)/y, () => this.#pipe()) : [],
    );
  }

  #pipeUntil(end: RegExp): Filter {
    const filter = this.#pipe();
    this.expect(end);
    return filter;
  }

  #variable(): Filter {
    const name = this.expect(variable);
    if (name === "$ENV") return this.#call("env", []);
    if (name === "$ARGS" || name === "$__loc__") throw new NotSimulated(name);
    if (!this.#names.includes(name)) throw new CommandError(`error: ${name} is not defined`, 3);
    return (_input, _path, scope, emit) => {
      const { value, spelling } = lookUp(scope, name)!;
      emit(value!, spelling);
    };
  }

  #call(name: string, args: readonly Filter[]): Filter {
    const signature = `${name}/${args.length}`;
    const isOwn = this.#names.includes(signature);
    const builtin = isOwn ? undefined : this.#builtin(signature);
    if (!isOwn && !builtin)
      throw new CommandError(`error: ${signature} is not defined, or not simulated`, 3);
    return counted((input, path, scope, emit) =>
      (builtin ?? lookUp(scope, signature)!.run!)(args, input, path, scope, emit),
    );
  }

  /** A string with `\(…)`, a format such as `@csv`, or both. */
  #string(): Filter {
    const name = this.take(/@\w+/y);
    const format = formats.get(name ?? "@text");
    if (!format) throw new NotSimulated(name!);
    const formatted = (filter: Filter) =>
      combineResults([filter], ([value], _input, { spend }) => format(value!, spend));
    if (!this.take(/"/y)) return formatted(identity);
    const pieces: Filter[] = [];
    for (;;) {
      const text = this.takeHere(/(?:\\u[\da-fA-F]{4}|\\["\\/bfnrt]|[^"\\])*/y)!;
      pieces.push(
        constant(
          scalarOf(`"${text.replace(/\p{Cc}/gu, (sign) => JSON.stringify(sign).slice(1, -1))}"`),
        ),
      );
      if (this.takeHere(/"/y)) {
        return pieces.length === 1
          ? pieces[0]!
          : combineResults(pieces, (texts) => limited(texts.join("")));
      }
      if (!this.takeHere(/\\\(/y)) this.unexpected();
      pieces.push(formatted(this.#pipeUntil(/\)/y)));
    }
  }

  #object(): Filter {
    if (this.take(/\}/y)) return constant(new Map());
    const entries = this.#separated(/,/y, /\}/y, (): Filter[] => {
      const name = this.peek(/\$\w+(?! *:|\w)/y);
      if (name) return [constant(name.slice(1)), this.#variable()];
      const key = this.peek(identifier)
        ? constant(this.expect(identifier))
        : this.peek(/["@($]/y)
          ? this.#primary()
          : this.unexpected();
      return [key, this.take(/:/y) ? this.#pipe(false) : createIndexFilter(identity, key)];
    });
    return objectOf(entries);
  }

  #if(): Filter {
    const test = this.#pipeUntil(/then\b/y);
    const first = this.#pipe();
    const next = this.expect(/(?:elif|else|end)\b/y);
    return createIfFilter(
      test,
      first,
      next === "end"
        ? identity
        : next === "else"
          ? this.#pipeUntil(/end\b/y)
          : this.nested(() => this.#if()),
    );
  }

  #fold(kind: string): Filter {
    const source = this.#term();
    this.expect(/as\b/y);
    return this.#withNames([], () => {
      const bind = this.#binder();
      this.expect(/\(/y);
      const [start, update, extract = identity] = this.#separated(/;/y, /\)/y, () => this.#pipe());
      if (!update) this.unexpected();
      return counted((input, _path, scope, emit) =>
        start!(input, undefined, bind(null, scope), (initial) => {
          let state = initial;
          source(input, undefined, scope, (item) => {
            const inner = bind(item, scope);
            const states = collectResults(update, state, inner);
            state = states.at(-1) ?? null;
            if (kind === "foreach") for (const one of states) extract(one, undefined, inner, emit);
          });
          if (kind === "reduce") emit(state);
        }),
      );
    });
  }
}
