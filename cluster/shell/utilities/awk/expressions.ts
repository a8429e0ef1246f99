import { unescaped } from "@/lib/contract/command-splitter/syntax";
import { pow } from "@/lib/grader/harness/math";
import { order } from "../../conditions";
import { CommandError, limited, NotSimulated } from "../../process";
import { TokenReader } from "../token-reader";
import { builtins, patternOf, type Expression } from "./functions";
import { isNumeric, isTrue, numberOf, textOf, unset, type Runtime, type Value } from "./runtime";

function divisor(value: number): number {
  if (value === 0) throw new CommandError("division by zero attempted", 2);
  return value;
}

const arithmetic: Readonly<Record<string, (a: number, b: number) => number>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / divisor(b),
  "%": (a, b) => a % divisor(b),
  "^": (a, b) => Number(pow(a, b)),
};
/** For each operator, the results of `order` for which it is true. */
const comparisons: Readonly<Record<string, readonly number[]>> = {
  "<": [-1],
  "<=": [-1, 0],
  "==": [0],
  "!=": [-1, 1],
  ">=": [0, 1],
  ">": [1],
};
const keywords =
  /(?:if|else|while|for|do|in|break|continue|next|exit|return|delete|function|printf?|BEGIN|END)\b/y;
const unsupportedNames =
  /(?:getline|system|close|gensub|strftime|systime|mktime|asorti?|s?rand|sin|cos|atan2|strtonum|patsplit|nextfile|switch|PROCINFO|ARG[CV]|OFMT|CONVFMT|FIELDWIDTHS|FPAT|RT|BEGINFILE|ENDFILE|ARGIND|typeof|isarray|and|x?or|compl|[lr]shift)\b/y;

const assignableExpression = (place: NonNullable<Expression["place"]>): Expression => ({
  place,
  get: () => place().get(),
});
const arithmeticExpression = (sign: string, a: Expression, b: Expression): Expression => ({
  get: () => arithmetic[sign]!(numberOf(a.get()), numberOf(b.get())),
});
export const awkString = (written: string): string => unescaped(written, '\\"/');

/** Compiles awk's expressions to functions. */
export abstract class ExpressionCompiler extends TokenReader {
  protected readonly runtime: Runtime;
  /** In the arguments of `print`, `>` starts a redirection. */
  protected isPrinting = false;

  constructor(source: string, runtime: Runtime) {
    super(source, /(?:[ \t\r]|\\\n|#.*)*/y, 1);
    this.runtime = runtime;
  }

  protected abstract invoke(name: string, args: readonly Expression[]): Value;

  protected skipLines(): void {
    while (this.take(/\n/y));
  }

  protected expression(): Expression {
    return this.nested(() => {
      const left = this.#logical(/\|\|/y, () => this.#logical(/&&/y, () => this.#membership()));
      if (this.take(/\?/y)) {
        const first = this.expression();
        this.expect(/:/y);
        const second = this.expression();
        return { get: () => (isTrue(left.get()) ? first : second).get() };
      }
      const sign = left.place && this.take(/[-+*/%^]?=/y);
      return sign ? this.#assignment(left, sign.slice(0, -1), this.expression()) : left;
    });
  }

  protected list(): Expression[] {
    const items = [this.expression()];
    while (this.take(/,/y)) {
      this.skipLines();
      items.push(this.expression());
    }
    return items;
  }

  protected keyOf(items: readonly Expression[]): string {
    return items.map((item) => textOf(item.get())).join(textOf(this.runtime.get("SUBSEP")));
  }

  /** Reads expressions up to a closing bracket. */
  protected enclosed(closing: RegExp): Expression[] {
    const { isPrinting } = this;
    this.isPrinting = false;
    const items = this.peek(closing) ? [] : this.list();
    this.expect(closing);
    this.isPrinting = isPrinting;
    return items;
  }

  #assignment(target: Expression, sign: string, source: Expression): Expression {
    return {
      get() {
        const sourceValue = source.get();
        const place = target.place!();
        const value = sign
          ? arithmetic[sign]!(numberOf(place.get()), numberOf(sourceValue))
          : sourceValue;
        place.set(value);
        return value;
      },
    };
  }

  #logical(sign: RegExp, operand: () => Expression): Expression {
    const items = [operand()];
    let found = "";
    for (let next; (next = this.take(sign)); found = next) {
      this.skipLines();
      items.push(operand());
    }
    const holds = (item: Expression) => isTrue(item.get());
    return found
      ? { get: () => Number(found === "||" ? items.some(holds) : items.every(holds)) }
      : items[0]!;
  }

  #membership(): Expression {
    const left = this.#comparison();
    const sign = this.take(/!?~|in\b/y);
    if (!sign) return left;
    if (sign === "in") {
      const name = this.expect(/\w+/y);
      return { get: () => Number(this.runtime.table(name).has(this.keyOf(left.list ?? [left]))) };
    }
    const right = this.#comparison();
    return {
      get: () => Number(patternOf(this.runtime, right).test(textOf(left.get())) === (sign === "~")),
    };
  }

  #comparison(): Expression {
    const left = this.#concatenation();
    const sign = this.take(this.isPrinting ? /<=?|[=!>]=/y : /[<>]=?|[=!]=/y);
    if (!sign) return left;
    const right = this.#concatenation();
    return {
      get() {
        const a = left.get();
        const b = right.get();
        return Number(
          comparisons[sign]!.includes(
            isNumeric(a) && isNumeric(b)
              ? order(numberOf(a), numberOf(b))
              : order(textOf(a), textOf(b)),
          ),
        );
      },
    };
  }

  #concatenation(): Expression {
    const sum = () =>
      this.#binary(/[-+](?!=)/y, () => this.#binary(/[*/%](?!=)/y, () => this.#unary()));
    const items = [sum()];
    while (this.peek(/[\w$"(.]/y) && !this.peek(keywords)) items.push(sum());
    if (items.length === 1) return items[0]!;
    return {
      get: () => {
        const text = items.reduce((all, item) => limited(all + textOf(item.get())), "");
        this.runtime.call.spend(text.length / 100);
        return text;
      },
    };
  }

  #binary(signs: RegExp, operand: () => Expression): Expression {
    let left = operand();
    for (let sign; (sign = this.take(signs));) left = arithmeticExpression(sign, left, operand());
    return left;
  }

  #unary(): Expression {
    const sign = this.take(/!|-(?!-)|\+(?!\+)/y);
    const operand = sign ? this.nested(() => this.#unary()) : this.#increment();
    if (sign) {
      return sign === "!"
        ? { get: () => Number(!isTrue(operand.get())) }
        : arithmeticExpression(sign, { get: () => 0 }, operand);
    }
    return this.take(/(\^|\*\*)(?!=)/y)
      ? arithmeticExpression(
          "^",
          operand,
          this.nested(() => this.#unary()),
        )
      : operand;
  }

  #increment(): Expression {
    const before = this.take(/\+\+|--/y);
    const operand = this.#primary();
    const sign = (before ?? (operand.place && this.take(/\+\+|--/y)))?.[0];
    if (!sign) return operand;
    if (!operand.place) this.unexpected();
    const changed = this.#assignment(operand, sign, { get: () => 1 });
    return before ? changed : arithmeticExpression(sign, changed, { get: () => -1 });
  }

  #primary(): Expression {
    const { runtime } = this;
    if (this.peek(/0(?:x[\da-f]|\d+(?![\d.]))/iy))
      throw new NotSimulated("an octal or hexadecimal number");
    const literal = this.take(/(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|"(?:\\.|[^"\\\n])*"/iy);
    if (literal) {
      const value = literal[0] === '"' ? awkString(literal.slice(1, -1)) : Number(literal);
      return { get: () => value };
    }

    const pattern = this.take(/\/(?:\[\^?\]?[^\][\n]*\]|\\.|[^/\\\n])*\//y)?.slice(1, -1);
    if (pattern !== undefined) {
      return {
        pattern,
        get: () => Number(runtime.pattern(pattern).test(textOf(runtime.field(0)))),
      };
    }

    if (this.take(/\$/y)) {
      const index = this.nested(() =>
        this.peek(/\+\+|--/y) ? this.#increment() : this.#primary(),
      );
      return assignableExpression(() => {
        const at = numberOf(index.get());
        return { get: () => runtime.field(at), set: (value) => runtime.setField(at, value) };
      });
    }

    if (this.take(/\(/y)) {
      const list = this.enclosed(/\)/y);
      return { list, get: () => list[0]?.get() ?? unset };
    }

    if (this.peek(unsupportedNames)) throw new NotSimulated(this.peek(unsupportedNames)!);
    if (this.peek(keywords)) this.unexpected();

    const word = this.expect(/[A-Za-z_]\w*\(?/y);
    const name = word.replace("(", "");
    const [minArgs = 0, maxArgs = Infinity, builtin] = builtins.get(name) ?? [];
    if (builtin || name !== word) {
      const args = name !== word || this.take(/\(/y) ? this.enclosed(/\)/y) : [];
      if (args.length < minArgs || args.length > maxArgs)
        throw new NotSimulated(`${name}() with ${args.length} arguments`);
      return {
        get: () => (
          runtime.call.spend(3),
          builtin ? builtin(args, runtime) : this.invoke(name, args)
        ),
      };
    }

    if (!this.take(/\[/y)) {
      return {
        name,
        ...assignableExpression(() => ({
          get: () => runtime.get(name),
          set: (value) => runtime.set(name, value),
        })),
      };
    }
    const indexes = this.enclosed(/\]/y);
    if (this.peek(/\[/y)) throw new NotSimulated(`${name}[…][…]`);
    return assignableExpression(() => {
      const table = runtime.table(name);
      const key = this.keyOf(indexes);
      if (!table.has(key)) table.set(key, unset);
      return { get: () => table.get(key) ?? unset, set: (value) => void table.set(key, value) };
    });
  }
}
