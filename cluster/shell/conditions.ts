/** `test`, `[` and `[[`. */
import { bareTextOf } from "@/lib/contract/command-splitter/syntax";
import type { Expansion } from "./expansion";
import type { Word } from "./parser";
import { CommandError, NotSimulated, type Call } from "./process";
import { escapePattern, Pattern } from "./regexp";
import type { ShellState } from "./state";

type Place = Pick<Call, "files" | "path">;

const unaryTests = new Map<string, (text: string, place: Place) => boolean>(
  Object.entries({
    "-z": (text) => text === "",
    "-n": (text) => text !== "",
    "-e": (name, { files, path }) => name !== "" && files.exists(path(name)),
    "-r": (name, { files, path }) => name !== "" && files.exists(path(name)),
    "-f": (name, { files, path }) => files.read(path(name)) !== undefined,
    "-s": (name, { files, path }) => Boolean(files.read(path(name))),
    "-d": (name, { files, path }) => name !== "" && files.list(path(name)) !== undefined,
  } satisfies Record<string, (text: string, place: Place) => boolean>),
);
/** For each operator, the results of `order` for which it is true. */
const binaryOperators = new Map(
  Object.entries({
    "=": [0],
    "==": [0],
    "!=": [-1, 1],
    "<": [-1],
    ">": [1],
    "-eq": [0],
    "-ne": [-1, 1],
    "-lt": [-1],
    "-le": [-1, 0],
    "-gt": [1],
    "-ge": [0, 1],
  }),
);

export const order = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

function integerOf(text: string): bigint {
  if (!/^\s*[-+]?\d{1,19}\s*$/.test(text))
    throw new CommandError(`${text}: integer expression expected`, 2);
  return BigInt(text);
}

interface Operands {
  /** The operator that each word may be. */
  readonly signs: readonly (string | undefined)[];
  readonly and: string;
  readonly or: string;
  text(at: number): string | Promise<string>;
  /** Whether the operator at `at` holds for the words next to it. */
  compare(at: number): boolean | Promise<boolean>;
}

function evaluateCondition(
  { signs, and, or, text, compare }: Operands,
  place: Place,
): Promise<boolean> {
  type Test = () => Promise<boolean>;
  const invalid = (at: number) =>
    new CommandError(`${signs[at] ?? "an operand"}: unexpected in a condition`, 2);
  if (signs.length > 200) throw invalid(200);
  let at = 0;
  function parsePrimary(): Test {
    const start = at;
    const [sign = "", next = ""] = signs.slice(at, at + 2);
    const remaining = signs.length - at;
    if (remaining === 0) throw invalid(at - 1);
    if (remaining >= 3 && (binaryOperators.has(next) || next === "=~"))
      return ((at += 3), async () => compare(start + 1));
    at++;
    if (remaining >= 2 && sign === "!") {
      const test = parsePrimary();
      return async () => !(await test());
    }
    if (remaining >= 2 && sign === "(") {
      const test = parseJoined(or);
      if (signs[at++] !== ")") throw invalid(start);
      return test;
    }
    if (remaining >= 2 && /^-[a-zA-Z]$/.test(sign)) {
      const test = unaryTests.get(sign);
      if (!test) throw new NotSimulated(`test ${sign}`);
      return (at++, async () => test(await text(start + 1), place));
    }
    if (/^-(nt|ot|ef)$/.test(next)) throw new NotSimulated(`test ${next}`);
    return async () => (await text(start)) !== "";
  }
  function parseJoined(sign: string): Test {
    const left = sign === or ? parseJoined(and) : parsePrimary();
    if (signs[at] !== sign) return left;
    at++;
    const right = parseJoined(sign);
    return async () => ((await left()) === (sign === or) ? sign === or : right());
  }
  const test = parseJoined(or);
  if (at < signs.length) throw invalid(at);
  return test();
}

export async function test(place: Place, args: readonly string[]): Promise<number> {
  function compare(at: number): boolean {
    const [left, sign, right] = args.slice(at - 1) as [string, string, string];
    if (!binaryOperators.has(sign)) throw new CommandError(`${sign}: binary operator expected`, 2);
    return binaryOperators
      .get(sign)!
      .includes(sign[0] === "-" ? order(integerOf(left), integerOf(right)) : order(left, right));
  }
  return args.length > 0 &&
    (await evaluateCondition(
      { signs: args, and: "-a", or: "-o", text: (at) => args[at]!, compare },
      place,
    ))
    ? 0
    : 1;
}

/** Evaluates `[[ … ]]`, whose words are not split, and whose `==` takes a pattern. */
export async function extendedTest(
  words: readonly Word[],
  place: Place,
  expansion: Expansion,
  state: ShellState,
): Promise<number> {
  const signs = words.map(bareTextOf);
  const text = (at: number) => expansion.text(words[at]);
  async function compare(at: number): Promise<boolean> {
    const left = await text(at - 1);
    const sign = signs[at]!;
    const right = words[at + 1];
    if (sign === "=~") {
      const match = new Pattern(
        await expansion.text(right, escapePattern),
        "extended",
        expansion.spend,
      ).find(left);
      state.values.set("BASH_REMATCH", match?.groups.map((group) => group ?? "") ?? []);
      return match !== undefined;
    }
    if (sign.endsWith("=")) return (await expansion.glob(right)).matches(left) === (sign !== "!=");
    return binaryOperators
      .get(sign)!
      .includes(
        sign[0] === "-"
          ? order(expansion.calculate(left), await expansion.number(right))
          : order(left, await text(at + 1)),
      );
  }
  return (await evaluateCondition({ signs, and: "&&", or: "||", text, compare }, place)) ? 0 : 1;
}
