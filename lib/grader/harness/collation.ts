/** `localeCompare` for ASCII, by the Unicode Collation Algorithm. */
import { notAvailable } from "../../contract/language/unavailable";
import { checkLocale } from "./locale-options";
import { refuse } from "./redefine";

const characterOrder =
  "\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";

/** Kubernetes' names and keys have only characters whose codes are in this order already. */
const needsCollation = /[^a-z0-9./ -]/;

/** These locales order ASCII alike. */
const supportedLocales = /^(en|zh(-Han[st])?)(-[a-z]{2})?$/i;

const supported = {
  numeric: [true, false],
  sensitivity: ["base", "accent", "case", "variant"],
  caseFirst: ["upper", "lower", "false"],
  usage: ["sort"],
  ignorePunctuation: [false],
} as const;

type Compare = (x: string, y: string) => number;

export function collate(a: string, b: string, locales: unknown, options: unknown): number {
  if (locales === undefined && options === undefined && !needsCollation.test(a + b))
    return a < b ? -1 : a > b ? 1 : 0;
  const given = checkLocale("localeCompare", locales, options, supported, supportedLocales);
  const { numeric = false, sensitivity, caseFirst } = given;
  const left = unitsOf(a, numeric);
  const right = unitsOf(b, numeric);
  const order = compareLists(left, right, byCharacter);
  if (order !== 0 || sensitivity === "base" || sensitivity === "accent") return Math.sign(order);
  return compareLists(left, right, (x, y) => (x < y === (caseFirst === "upper") ? -1 : 1));
}

/** Splits a text into characters and, if `numeric`, numbers. Control characters do not count. */
function unitsOf(text: string, numeric: boolean): string[] {
  const units = text.match(numeric ? /\d+|[\t-\r -~\x80-\uffff]/g : /[\t-\r -~\x80-\uffff]/g) ?? [];
  return numeric ? units.map((unit) => unit.replace(/^0+(?=\d)/, "")) : units;
}

/** @param compare is called only for units that differ. It gets "" beyond the end of a list. */
function compareLists(a: readonly string[], b: readonly string[], compare: Compare): number {
  for (let i = 0; i < a.length || i < b.length; i++) {
    const order = a[i] === b[i] ? 0 : compare(a[i] ?? "", b[i] ?? "");
    if (order !== 0) return order;
  }
  return 0;
}

function byCharacter(x: string, y: string): number {
  if (/^\d/.test(x) && /^\d/.test(y)) return x.length - y.length || (x < y ? -1 : 1);
  return rankOf(x) - rankOf(y);
}

function rankOf(unit: string): number {
  if (unit === "") return -1;
  if (unit < "\x80") return characterOrder.indexOf(unit.charAt(0).toLowerCase());
  return refuse(
    notAvailable(`localeCompare(${JSON.stringify(unit)})`, {
      en: "Labs know the alphabetical order only of ASCII. Use < and >, which compare character codes.",
      zh: "实验只知道 ASCII 字符的排序规则。请改用 < 和 >，它们按字符编码比较。",
    }),
  );
}
