import { CommandError } from "./process";

const maxTokens = 200;
const maxDepth = 8;

type Operation = (a: bigint, b: bigint) => bigint | boolean;

function requireNonZero(value: bigint): bigint {
  if (value === 0n) throw new CommandError("divide by zero", 2);
  return value;
}

function power(base: bigint, exponent: bigint): bigint {
  if (exponent < 0n || exponent > 1_000n)
    throw new CommandError("the exponent must be from 0 to 1000", 2);
  let result = 1n;
  for (let left = exponent; left > 0n; left--) result = BigInt.asIntN(64, result * base);
  return result;
}

/** The binary operators, those that bind weakest first. */
const levels: readonly Readonly<Record<string, Operation>>[] = [
  { "||": (a, b) => a !== 0n || b !== 0n },
  { "&&": (a, b) => a !== 0n && b !== 0n },
  { "|": (a, b) => a | b },
  { "^": (a, b) => a ^ b },
  { "&": (a, b) => a & b },
  { "==": (a, b) => a === b, "!=": (a, b) => a !== b },
  { "<": (a, b) => a < b, "<=": (a, b) => a <= b, ">": (a, b) => a > b, ">=": (a, b) => a >= b },
  { "<<": (a, b) => a << (b & 63n), ">>": (a, b) => a >> (b & 63n) },
  { "+": (a, b) => a + b, "-": (a, b) => a - b },
  {
    "*": (a, b) => a * b,
    "/": (a, b) => a / requireNonZero(b),
    "%": (a, b) => a % requireNonZero(b),
  },
  { "**": power },
];
const operators = new Map(
  levels.flatMap((level, rank) =>
    Object.entries(level).map(([sign, apply]) => [sign, { rank, apply }] as const),
  ),
);
const applyOperator = (sign: string, a: bigint, b: bigint) =>
  BigInt.asIntN(64, BigInt(operators.get(sign)!.apply(a, b)));
const isName = (token = "") => /^[A-Za-z_]/.test(token);

/** Evaluates the inside of `$((…))` with 64-bit integers, as bash does. */
export function evaluateExactly(
  expression: string,
  valueOf: (name: string) => string,
  assign: (name: string, value: string) => void,
  depth = 0,
): bigint {
  const tokens: string[] =
    expression.match(/[\w#]+|\+\+|--|\*\*|&&|\|\||(?:<<|>>|[-+*/%&|^<>=!])=?|\S/g) ?? [];
  const invalid = () => new CommandError(`arithmetic syntax error: ${expression}`, 2);
  // A variable's value is an expression too. Only a short one is evaluated, so that nesting can't multiply the work.
  if (tokens.length > (depth > 1 ? 3 : maxTokens) || depth > maxDepth) throw invalid();
  if (tokens.length === 0) return 0n;
  const accept = (token: string) => tokens[0] === token && tokens.shift();
  /** Whether this is the operand that `&&`, `||` or `?:` skips. */
  let isSkipped = false;
  const read = (name: string) =>
    isSkipped ? 1n : evaluateExactly(valueOf(name), valueOf, assign, depth + 1);

  function store(name: string, value: bigint): bigint {
    if (!isSkipped) assign(name, String(value));
    return value;
  }

  function parseSkippingIf(skips: boolean, parse: () => bigint): bigint {
    const before = isSkipped;
    isSkipped ||= skips;
    const value = parse();
    isSkipped = before;
    return value;
  }

  function operand(): bigint {
    const token = tokens.shift() ?? "";
    if (/^(\+\+|--)$/.test(token)) {
      return isName(tokens[0])
        ? store(tokens[0]!, applyOperator(token[0]!, read(tokens.shift()!), 1n))
        : operand();
    }
    if (token === "-" || token === "+") return applyOperator(token, 0n, operand());
    if (token === "!") return BigInt(operand() === 0n);
    if (token === "~") return ~operand();
    if (/^(10#\d+|[1-9]\d*|0x[\da-f]+|0[0-7]*)$/i.test(token))
      return BigInt.asIntN(64, BigInt(token.replace(/^0(?=\d)/, "0o").replace("10#", "")));
    if (isName(token)) {
      const value = read(token);
      const step = accept("++") || accept("--");
      if (step) store(token, applyOperator(step[0]!, value, 1n));
      return value;
    }
    if (token !== "(") throw invalid();
    const value = sequence();
    if (!accept(")")) throw invalid();
    return value;
  }

  function binary(minRank: number): bigint {
    let left = operand();
    for (let found; (found = operators.get(tokens[0] ?? "")) && found.rank >= minRank;) {
      const sign = tokens.shift()!;
      const { rank } = found;
      const right = parseSkippingIf(sign === (left === 0n ? "&&" : "||"), () =>
        binary(sign === "**" ? rank : rank + 1),
      );
      left = isSkipped ? 0n : applyOperator(sign, left, right);
    }
    return left;
  }

  function assignment(): bigint {
    if (isName(tokens[0]) && /^(<<|>>|[-+*/%&|^])?=$/.test(tokens[1] ?? "")) {
      const name = tokens.shift()!;
      const sign = tokens.shift()!.slice(0, -1);
      const value = assignment();
      return store(name, sign ? applyOperator(sign, read(name), value) : value);
    }
    const test = binary(0);
    if (!accept("?")) return test;
    const first = parseSkippingIf(test === 0n, assignment);
    if (!accept(":")) throw invalid();
    const second = parseSkippingIf(test !== 0n, assignment);
    return test === 0n ? second : first;
  }

  function sequence(): bigint {
    let value = assignment();
    while (accept(",")) value = assignment();
    return value;
  }

  const value = sequence();
  if (tokens.length > 0) throw invalid();
  return value;
}
