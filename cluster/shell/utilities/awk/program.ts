import { CommandError, NotSimulated } from "../../process";
import { writerTo } from "../../redirection";
import { ExpressionCompiler } from "./expressions";
import { sprintf, type Expression } from "./functions";
import { isTrue, textOf, unset, type Value } from "./runtime";

/** A compiled statement. It returns the keyword that ends it early, such as `next` or `break`. */
export type Statement = () => string | void;

const maxCallDepth = 30;

/** Compiles an awk program. */
export class Program extends ExpressionCompiler {
  readonly begin: Statement[] = [];
  readonly rules: Statement[] = [];
  readonly end: Statement[] = [];
  readonly #functions = new Map<
    string,
    { readonly parameters: readonly string[]; readonly body: Statement }
  >();
  readonly #outputs = new Map<string, (text: string) => void>();

  compile(): this {
    for (this.#skipEnds(); this.peek(/[^]/y); this.#skipEnds()) {
      const word = this.take(/(?:BEGIN|END|function)\b/y);
      if (word === "function") {
        const [name, ...parameters] = this.expect(/\w+ *\([\w\s,]*\)/y).match(/\w+/g)!;
        this.#functions.set(name, { parameters, body: this.#statement() });
      } else if (word) (word === "END" ? this.end : this.begin).push(this.#block());
      else this.rules.push(this.#rule());
    }
    return this;
  }

  protected invoke(name: string, args: readonly Expression[]): Value {
    const { runtime } = this;
    const { locals } = runtime;
    const found = this.#functions.get(name);
    if (!found) throw new CommandError(`function '${name}' not defined`, 2);
    if (runtime.depth === maxCallDepth)
      throw new NotSimulated(`recursion deeper than ${maxCallDepth}`);
    const values = args.map((arg) => (arg.name ? runtime.find(arg.name) : arg.get()));
    const inner = new Map(found.parameters.map((parameter, i) => [parameter, values[i] ?? unset]));
    [runtime.locals, runtime.depth] = [inner, runtime.depth + 1];
    const jump = found.body();
    [runtime.locals, runtime.depth] = [locals, runtime.depth - 1];
    if (jump && jump !== "return") throw new NotSimulated(`${jump} in a function`);
    // An unset variable becomes the array that the function made of it.
    for (const [i, { name: given }] of args.entries()) {
      const value = inner.get(found.parameters[i] ?? "");
      if (given && values[i] === unset && value instanceof Map) runtime.set(given, value);
    }
    return jump ? runtime.result : unset;
  }

  #skipEnds(): void {
    while (this.take(/[\n;]/y));
  }

  #rule(): Statement {
    const [from, to] = this.peek(/\{/y) ? [] : this.list();
    const action = this.peek(/\{/y)
      ? this.#block()
      : (this.expect(/[\n;]|$/y), this.#printer([], false));
    let isInRange = false;
    return () => {
      if (from && !isInRange && !isTrue(from.get())) return undefined;
      isInRange = to !== undefined && !isTrue(to.get());
      return action();
    };
  }

  #block(): Statement {
    const statements: Statement[] = [];
    this.expect(/\{/y);
    for (this.#skipEnds(); !this.take(/\}/y); this.#skipEnds()) statements.push(this.#statement());
    return () => runAll(statements);
  }

  #statement(): Statement {
    this.skipLines();
    const start = this.at;
    const statement = this.nested(() => this.#compound() ?? this.#simple());
    const cost = Math.min(200, 2 + (this.at - start) / 10);
    return () => (this.runtime.call.spend(cost), statement());
  }

  #condition(): Expression {
    this.expect(/\(/y);
    const test = this.expression();
    this.expect(/\)/y);
    return test;
  }

  #compound(): Statement | undefined {
    if (this.peek(/\{/y)) return this.#block();
    if (this.take(/;/y)) return () => {};
    switch (this.take(/(?:if|while|do|for)\b/y)) {
      case "if": {
        const test = this.#condition();
        const body = this.#statement();
        const other = this.take(/[\s;]*else\b/y) ? this.#statement() : undefined;
        return () => (isTrue(test.get()) ? body() : other?.());
      }
      case "while": {
        const test = this.#condition();
        const body = this.#statement();
        return () => loop(() => isTrue(test.get()), body);
      }
      case "do": {
        const body = this.#statement();
        this.expect(/[\s;]*while\b/y);
        const test = this.#condition();
        return () => loop((round) => round === 0 || isTrue(test.get()), body);
      }
      case "for":
        return this.#for();
      default:
        return undefined;
    }
  }

  #for(): Statement {
    const { runtime } = this;
    const [name = "", , array] = this.take(/\( *\w+ +in +\w+ *\)/y)?.match(/\w+/g) ?? [];
    if (array) {
      const body = this.#statement();
      return () => {
        // POSIX leaves the order open. Numbers come in ascending order, as in gawk, and other keys in the order of their creation.
        const keys = [...runtime.table(array).keys()];
        runtime.call.spend(keys.length);
        if (keys.every((key) => /^\d+$/.test(key))) keys.sort((a, b) => Number(a) - Number(b));
        return loop(
          (round) => round < keys.length && (runtime.set(name, { text: keys[round]! }), true),
          body,
        );
      };
    }
    this.expect(/\(/y);
    const [start, test, step] = [/;/y, /;/y, /\)/y].map((end) => this.enclosed(end)[0]);
    const body = this.#statement();
    return () =>
      loop((round) => ((round === 0 ? start : step)?.get(), !test || isTrue(test.get())), body);
  }

  #simple(): Statement {
    const { runtime } = this;
    const word = this.take(/(?:printf?|next|exit|return|break|continue|delete)\b/y);
    const hasMore = () => this.peek(/[\n;}>|]|$/y) === undefined;
    let statement: Statement;
    if (word === "delete") {
      const name = this.expect(/\w+/y);
      const indexes = this.take(/\[/y) && this.enclosed(/\]/y);
      statement = () =>
        void (indexes
          ? runtime.table(name).delete(this.keyOf(indexes))
          : runtime.table(name).clear());
    } else if (word?.startsWith("print")) {
      this.isPrinting = true;
      const args = hasMore() ? this.list() : [];
      const sign = this.take(/>>?|\|/y);
      if (sign === "|") throw new NotSimulated("print | COMMAND");
      const target = sign ? this.expression() : undefined;
      this.isPrinting = false;
      statement = this.#printer(
        (args.length === 1 && args[0]!.list) || args,
        word === "printf",
        target,
        sign === ">>",
      );
    } else {
      const value = !word || hasMore() ? this.expression() : undefined;
      statement = word
        ? () => ((runtime.result = value?.get() ?? unset), word)
        : () => void value!.get();
    }
    if (this.peek(/\| *getline/y)) throw new NotSimulated("getline");
    this.expect(/[\n;]|(?=\})/y);
    return statement;
  }

  #printer(
    args: readonly Expression[],
    isFormatted: boolean,
    target?: Expression,
    appends = false,
  ): Statement {
    const { runtime } = this;
    const { call } = runtime;
    return () => {
      const values = isFormatted
        ? []
        : args.length > 0
          ? args.map((arg) => arg.get())
          : [runtime.field(0)];
      const text = isFormatted
        ? sprintf(args)
        : values.map(textOf).join(textOf(runtime.get("OFS"))) + textOf(runtime.get("ORS"));
      call.spend(10 + text.length / 20);
      if (!target) return call.stdout(text);
      const name = textOf(target.get());
      if (!this.#outputs.has(name)) this.#outputs.set(name, writerTo(name, appends, call, call));
      this.#outputs.get(name)!(text);
    };
  }
}

export function runAll(statements: readonly Statement[]): string | void {
  for (const statement of statements) {
    const jump = statement();
    if (jump) return jump;
  }
}

function loop(continues: (round: number) => boolean, body: Statement): string | void {
  for (let round = 0; continues(round); round++) {
    const jump = body();
    if (jump === "break") return;
    if (jump && jump !== "continue") return jump;
  }
}
