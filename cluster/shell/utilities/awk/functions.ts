import { format } from "../../printf";
import { CommandError, limited } from "../../process";
import { isNumeric, numberOf, textOf, unset, type Runtime, type Value } from "./runtime";
import { exp, log } from "@/lib/grader/harness/math";

/** A compiled expression. */
export interface Expression {
  get(): Value;
  /** Finds the variable, item or field that it stands for. Other expressions have none. */
  readonly place?: () => { get(): Value; set(value: Value): void };
  /** The variable's name, if that is all it is. */
  readonly name?: string;
  /** The text between the slashes, if it is a regular expression. */
  readonly pattern?: string;
  /** The expressions in parentheses, if that is all it is. */
  readonly list?: readonly Expression[];
}

const text = (expression: Expression | undefined) => textOf(expression?.get() ?? unset);
const number = (expression: Expression | undefined) => numberOf(expression?.get() ?? unset);
/** awk counts characters, and JavaScript counts UTF-16 units. */
const lengthOf = (source: string): number => source.replace(/[\udc00-\udfff]/g, "").length;
export const patternOf = (runtime: Runtime, expression: Expression) =>
  runtime.pattern(expression.pattern ?? text(expression));

export function sprintf([template, ...args]: readonly Expression[]): string {
  const values = args.map((arg) => arg.get());
  const next = (): Value => {
    if (values.length > 0) return values.shift()!;
    throw new CommandError("not enough arguments to satisfy format string", 2);
  };
  return format(text(template), {
    number: () => numberOf(next()),
    text(kind) {
      const value = next();
      return kind !== "c"
        ? textOf(value)
        : isNumeric(value)
          ? String.fromCharCode(numberOf(value))
          : textOf(value).slice(0, 1);
    },
  });
}

type Builtin = readonly [
  least: number,
  most: number,
  run: (args: readonly Expression[], runtime: Runtime) => Value,
];

const substitutionBuiltin = (maxReplacements: number): Builtin => [
  2,
  3,
  ([pattern, replacement, target], runtime) => {
    const place = target?.place?.() ?? {
      get: () => target?.get() ?? runtime.field(0),
      set: (value: Value) => target ?? runtime.setField(0, value),
    };
    const template = text(replacement);
    let count = 0;
    const result = patternOf(runtime, pattern!).replace(
      textOf(place.get()),
      ({ groups: [match = ""] }) =>
        count < maxReplacements
          ? (count++, template.replace(/\\([\\&])|&/g, (_, sign?: string) => sign ?? match))
          : undefined,
    );
    if (count > 0) place.set(result);
    return count;
  },
];

/** The built-in functions. Each entry has the fewest and the most arguments, and then the implementation. */
export const builtins: ReadonlyMap<string, Builtin> = new Map(
  Object.entries<Builtin>({
    length: [
      0,
      1,
      ([arg], runtime) => {
        const table = arg?.name && runtime.find(arg.name);
        return table instanceof Map ? table.size : lengthOf(textOf(arg?.get() ?? runtime.field(0)));
      },
    ],
    substr: [
      2,
      3,
      ([source, from, length]) => {
        const start = Math.max(0, Math.trunc(number(from)) - 1);
        const end = length ? start + Math.max(0, Math.trunc(number(length))) : undefined;
        const subject = text(source);
        return lengthOf(subject) === subject.length
          ? subject.slice(start, end)
          : Array.from(subject).slice(start, end).join("");
      },
    ],
    index: [
      2,
      2,
      ([source, part]) => {
        const subject = text(source);
        const at = subject.indexOf(text(part));
        return at < 0 ? 0 : lengthOf(subject.slice(0, at)) + 1;
      },
    ],
    split: [
      2,
      3,
      ([source, array, separator], runtime) => {
        const pieces = runtime.split(
          text(source),
          separator?.pattern ?? textOf(separator?.get() ?? runtime.get("FS")),
          separator?.pattern !== undefined,
        );
        const table = runtime.table(array!.name ?? "NR");
        table.clear();
        for (const [i, piece] of pieces.entries()) table.set(String(i + 1), piece);
        return pieces.length;
      },
    ],
    sub: substitutionBuiltin(1),
    gsub: substitutionBuiltin(Infinity),
    match: [
      2,
      2,
      ([source, pattern], runtime) => {
        const subject = text(source);
        const found = patternOf(runtime, pattern!).find(subject);
        const start = found ? lengthOf(subject.slice(0, found.start)) + 1 : 0;
        runtime.set("RSTART", start);
        runtime.set("RLENGTH", found ? lengthOf(found.groups[0]!) : -1);
        return start;
      },
    ],
    sprintf: [1, Infinity, (args) => limited(sprintf(args))],
    tolower: [1, 1, ([arg]) => text(arg).toLowerCase()],
    toupper: [1, 1, ([arg]) => text(arg).toUpperCase()],
    int: [1, 1, ([arg]) => Math.trunc(number(arg))],
    sqrt: [1, 1, ([arg]) => Math.sqrt(number(arg))],
    exp: [1, 1, ([arg]) => exp(number(arg))],
    log: [1, 1, ([arg]) => log(number(arg))],
    fflush: [0, 1, () => 0],
  }),
);
