// The function library: Go's built-ins, Sprig's functions and Helm's converters. It omits dates,
// durations, random values, keys and certificates, URL parsing, `html`, `js` and TOML.
import { decodeBase64, encodeBase64 } from "./base64";
import { get } from "./chart";
import { adler32, sha1, sha2 } from "./checksums";
import { bytesOf, compare, hexOf, isNil, isTrue, show, sprintf, toJson, typeOf } from "./go";
import { compareVersions, formatVersion, parseVersion, satisfies } from "./semver";
import { fn, type Functions } from "./signature";
import { dataFunctions } from "./sprig_data";
import { stringFunctions } from "./sprig_strings";
import { isMap } from "./strategic";
import { parseYaml } from "./yaml_parser";
import { toYaml } from "./yaml_printer";

function order(a: unknown, b: unknown): number {
  if (typeof a === "object" || typeof b === "object")
    throw new Error("invalid type for comparison");
  if (typeof a !== typeof b)
    throw new Error(`incompatible types for comparison: ${typeOf(a)} and ${typeOf(b)}`);
  return compare(a, b);
}

const equal = (a: unknown, b: unknown) => (a === null || b === null ? a === b : order(a, b) === 0);

function index(collection: unknown, key: unknown): unknown {
  if (isMap(collection) && typeof key === "string") return get(collection, key);
  const list = typeof collection === "string" ? bytesOf(collection).map(BigInt) : collection;
  if (!Array.isArray(list) || typeof key !== "bigint")
    throw new Error(`can't index ${typeOf(collection)} with ${typeOf(key)}`);
  if (key < 0 || key >= list.length) throw new Error(`index out of range: ${key}`);
  return list[Number(key)];
}

function length(value: unknown): number {
  if (typeof value === "string") return bytesOf(value).length;
  if (typeof value !== "object" || value === null) throw new Error(`len of type ${typeOf(value)}`);
  return Object.keys(value).length;
}

function print(...values: unknown[]): string {
  const spaced = (i: number) =>
    i > 0 && typeof values[i] !== "string" && typeof values[i - 1] !== "string";
  return values.map((value, i) => (spaced(i) ? " " : "") + show(value)).join("");
}

/** Helm's decoders don't fail. They return the error message in place of the data. */
function decoder(decode: (text: string) => unknown, empty: () => unknown) {
  return fn("s", (text) => {
    try {
      const value = decode(text);
      if (isNil(value)) return empty();
      if (typeOf(value) === typeOf(empty())) return value;
      const found = Array.isArray(value) ? "array" : typeof value;
      const prefix = decode === parseYaml ? "error unmarshaling JSON: while decoding JSON: " : "";
      throw new Error(
        `${prefix}json: cannot unmarshal ${found} into Go value of type ${typeOf(empty())}`,
      );
    } catch (error) {
      const { message } = error as Error;
      return isMap(empty()) ? { Error: message } : Array.isArray(empty()) ? [message] : message;
    }
  });
}

const base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

function regroup(numbers: number[], from: number, to: number): number[] {
  const bits = numbers.map((n) => n.toString(2).padStart(from, "0")).join("");
  return (bits.match(new RegExp(`.{1,${to}}`, "g")) ?? []).map((group) =>
    parseInt(group.padEnd(to, "0"), 2),
  );
}

function encodeBase32(text: string): string {
  const letters = regroup(bytesOf(text), 8, 5).map((n) => base32[n]);
  return letters.join("").padEnd(Math.ceil(letters.length / 8) * 8, "=");
}

function decodeBase32(text: string): string {
  const digits = [...text.replace(/=+$/, "")].map((letter) => base32.indexOf(letter));
  if (digits.includes(-1)) throw new Error("illegal base32 data");
  const bytes = regroup(digits, 5, 8).slice(0, (digits.length * 5) >> 3);
  return decodeURIComponent(bytes.map((byte) => `%${hexOf(byte)}`).join(""));
}

const escapeHtml = (json: string) =>
  json.replace(/[<>&]/g, (c) => `\\u00${hexOf(c.charCodeAt(0))}`);

function semver(text: string) {
  const version = parseVersion(text);
  return {
    Major: version.major,
    Minor: version.minor,
    Patch: version.patch,
    Prerelease: version.prerelease,
    Metadata: version.metadata,
    Original: text,
    String: () => formatVersion(version),
    Compare: fn("m", (other) =>
      BigInt(compareVersions(version, parseVersion(show(other["Original"])))),
    ),
  };
}

const functions: Functions = {
  ...stringFunctions,
  ...dataFunctions,
  not: fn("a", (value) => !isTrue(value)),
  eq: fn("aaa*", (a, ...others) => others.some((b) => equal(a, b))),
  ne: fn("aa", (a, b) => !equal(a, b)),
  lt: fn("aa", (a, b) => order(a, b) < 0),
  le: fn("aa", (a, b) => order(a, b) <= 0),
  gt: fn("aa", (a, b) => order(a, b) > 0),
  ge: fn("aa", (a, b) => order(a, b) >= 0),
  len: fn("a", (value) => BigInt(length(value))),
  index: fn("aa*", (...path) => path.reduce(index)),
  print,
  println: fn("a*", (...values) => `${values.map(show).join(" ")}\n`),
  printf: fn("sa*", sprintf),
  urlquery: fn("a*", (...values) =>
    encodeURIComponent(print(...values))
      .replaceAll("%20", "+")
      .replace(/[!'()*]/g, (c) => `%${hexOf(c.charCodeAt(0)).toUpperCase()}`),
  ),

  toYaml: fn("a", toYaml),
  toYamlPretty: fn("a", (value) => toYaml(value, { pretty: true })),
  toJson: fn("a", (value) => escapeHtml(toJson(value))),
  toPrettyJson: fn("a", (value) => escapeHtml(toJson(value, "  "))),
  toRawJson: fn("a", toJson),
  fromYaml: decoder(parseYaml, () => ({})),
  fromYamlArray: decoder(parseYaml, () => []),
  fromJson: decoder(JSON.parse, () => ({})),
  fromJsonArray: decoder(JSON.parse, () => []),
  mustFromJson: fn("s", JSON.parse),
  b64enc: fn("s", encodeBase64),
  b64dec: decoder(decodeBase64, () => ""),
  b32enc: fn("s", encodeBase32),
  b32dec: decoder(decodeBase32, () => ""),
  sha1sum: fn("s", sha1),
  sha256sum: fn("s", (text) => sha2(text, 256)),
  sha512sum: fn("s", (text) => sha2(text, 512)),
  adler32sum: fn("s", adler32),
  semver: fn("s", semver),
  semverCompare: fn("ss", (constraint, version) => satisfies(version, constraint)),
  // Helm doesn't resolve names unless you pass --enable-dns.
  getHostByName: fn("s", () => ""),
};

const prefixed = (prefix: string, names: string) =>
  names
    .split(/\s+/)
    .map((name) => [name.replace(/./, (first) => prefix + first.toUpperCase()), name]);

const aliases = [
  ...Object.entries({
    tuple: "list",
    push: "append",
    mustPush: "append",
    biggest: "max",
    int64: "int",
    trimall: "trimAll",
    typeIsLike: "typeIs",
  }),
  ...prefixed("os", "base dir ext clean isAbs"),
  ...prefixed(
    "must",
    `append prepend first last rest initial reverse compact uniq without has slice chunk merge
     mergeOverwrite deepCopy toYaml toJson toPrettyJson toRawJson regexMatch regexFind
     regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit`,
  ),
];

export const library: Functions = {
  ...functions,
  ...Object.fromEntries(aliases.map(([alias, name = ""]) => [alias, functions[name]])),
};

export function isFunctionName(name: string): boolean {
  return (
    Object.hasOwn(library, name) ||
    ["and", "or", "include", "tpl", "required", "fail", "lookup"].includes(name)
  );
}
