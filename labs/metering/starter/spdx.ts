/** One license, such as `GPL-2.0+ WITH Classpath-exception-2.0`. */
export interface License {
  readonly license: string;
  readonly plus?: true;
  readonly exception?: string;
}

export interface Compound {
  readonly left: Expression;
  readonly conjunction: "and" | "or";
  readonly right: Expression;
}

export type Expression = License | Compound;

/**
 * Whether two licenses have a version in common. It understands `+`, `-or-later` and `-only`, and
 * ignores exceptions.
 */
export function overlaps(a: License, b: License): boolean {
  const [first, second] = [rangeOf(a), rangeOf(b)];
  if (first.family !== second.family) return false;
  return (
    first.version === second.version || (first.version < second.version ? first : second).orLater
  );
}

function rangeOf({ license, plus }: License) {
  // A custom license name has no version to compare.
  if (license.includes("LicenseRef-")) return { family: license, version: "", orLater: false };
  const id = license.replace(/-(only|or-later)$/, "");
  const [, family = id, version = ""] = /^(.+-)(\d\.[\d.]+[a-z]?)$/.exec(id) ?? [];
  return {
    family,
    version,
    orLater: license.endsWith("-or-later") || (plus === true && id === license),
  };
}

/** The identifiers that an expression may use, besides `LicenseRef-…`. */
export interface Identifiers {
  readonly licenses: readonly string[];
  readonly exceptions: readonly string[];
}

/** Parses an SPDX license expression. `WITH` binds tightest, then `AND`, then `OR`. */
export function parseExpression(text: string, known: Identifiers): Expression {
  const tokens: string[] = text.match(/[A-Za-z0-9.-]+\+?|[^ ]/g) ?? [];

  function fail(expected: string): never {
    const found = tokens.length > 0 ? JSON.stringify(tokens[0]) : "the end";
    throw new Error(`expected ${expected} in ${JSON.stringify(text)}, but found ${found}`);
  }
  const take = (matches: (token: string) => boolean) =>
    matches(tokens[0] ?? "") ? tokens.shift() : undefined;
  const skip = (word: string) => take((token) => token.toLowerCase() === word);

  function chain(conjunction: "and" | "or"): Expression {
    const left = conjunction === "or" ? chain("and") : operand();
    return skip(conjunction) ? { left, conjunction, right: chain(conjunction) } : left;
  }

  function operand(): Expression {
    if (skip("(")) {
      const inner = chain("or");
      return skip(")") ? inner : fail('")"');
    }
    const license = identifier();
    if (!skip("with")) return license;
    const exception =
      take((token) => known.exceptions.includes(token)) ?? fail("a known exception");
    return { ...license, exception };
  }

  function identifier(): License {
    const file = take((token) => /^DocumentRef-[^+]+$/.test(token));
    if (file && !skip(":")) fail('":"');
    const custom = take((token) => /^LicenseRef-[^+]+$/.test(token));
    if (file) return { license: `${file}:${custom ?? fail("a LicenseRef")}` };
    const id =
      custom ??
      take((token) => known.licenses.includes(token.replace("+", ""))) ??
      fail("a known license");
    return id.endsWith("+") ? { license: id.slice(0, -1), plus: true } : { license: id };
  }

  const expression = chain("or");
  return tokens.length === 0 ? expression : fail("AND or OR");
}

/** Parses one entry of a list of approved licenses. */
export function parseLicense(text: string, known: Identifiers): License {
  const expression = parseExpression(text, known);
  if ("license" in expression) return expression;
  throw new Error(`${JSON.stringify(text)} names several licenses; list them separately`);
}
