import { canonicalIP, isIPv6, parseCIDR } from "@reconcile/api";

const shortName = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
const hex = "[0-9a-f]";
const uuid = (third = hex, fourth = hex): RegExp =>
  new RegExp(`^${hex}{8}-?${hex}{4}-?${third}${hex}{3}-?${fourth}${hex}{3}-?${hex}{12}$`, "i");

/** The check for each string format. Formats not listed here are not checked. */
const formats: Readonly<Record<string, RegExp | ((text: string) => boolean)>> = {
  bsonobjectid: /^[0-9a-f]{24}$/i,
  uri: /^([a-z][a-z0-9+.-]*:\S+|\/\S*)$/i,
  email: /^([^<>]*<)?[^\s@<>,;:"]+@[^\s@<>,;:"]+>?$/,
  hostname: (text) =>
    text.length <= 255 &&
    /^[\p{L}\p{S}\d]([\p{L}\p{S}\d-]{0,61}[\p{L}\p{S}\d])?(\.[\p{L}\p{S}\d]([\p{L}\p{S}\d-]{0,61}[\p{L}\p{S}\d])?)*$/u.test(
      text,
    ),
  ipv4: (text) => text.includes(".") && isIP(text),
  ipv6: (text) => text.includes(":") && isIP(text) && isIPv6(text),
  cidr: (text) => /\/\d+$/.test(text) && succeeds(() => parseCIDR(text)),
  mac: /^([0-9a-f]{2}([:-][0-9a-f]{2}){5}(([:-][0-9a-f]{2}){2}|([:-][0-9a-f]{2}){14})?|[0-9a-f]{4}(\.[0-9a-f]{4}){2}(\.[0-9a-f]{4}|(\.[0-9a-f]{4}){7})?)$/i,
  uuid: uuid(),
  uuid3: uuid("3"),
  uuid4: uuid("4", "[89ab]"),
  uuid5: uuid("5", "[89ab]"),
  isbn: (text) => isISBN10(text) || isISBN13(text),
  isbn10: isISBN10,
  isbn13: isISBN13,
  creditcard: isCreditCard,
  ssn: /^\d{3}[- ]?\d{2}[- ]?\d{4}$/,
  hexcolor: /^#?([0-9a-f]{3}|[0-9a-f]{6})$/i,
  rgbcolor: (text) =>
    /^rgb\(\s*\d{1,3}\s*,\s*\d{1,3}\s*,\s*\d{1,3}\s*\)$/.test(text) &&
    (text.match(/\d+/g) ?? []).every((part) => Number(part) <= 255 && /^(0|[1-9]\d*)$/.test(part)),
  byte: /^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})$/,
  date: isDate,
  datetime: (text) => {
    const [date = "", time = ""] = text.toLowerCase().split("t");
    return isDate(date) && /^([01]\d|2[0-3]):[0-5]\d:[0-5]\d(.\d+)?(z|[+-]\d{2}:\d{2})$/.test(time);
  },
  duration: (text) =>
    /^[-+]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$/.test(text) ||
    /\d+\s*(ns|us|µs|ms|[smhdw]|hr|wk|nano\w*|micro\w*|milli\w*|sec\w*|min\w*|hour\w*|day\w*|week\w*)(?![A-Za-zµ])/i.test(
      text,
    ),
  k8sshortname: (text) => text.length <= 63 && new RegExp(`^${shortName}$`).test(text),
  k8slongname: (text) =>
    text.length <= 253 && new RegExp(`^${shortName}(\\.${shortName})*$`).test(text),
};

/** Given. Whether a string matches a format such as `date-time`, `ipv4` or `uuid`. */
export function hasFormat(text: string, format: string): boolean {
  const name = format.replaceAll("-", "");
  const looks = Object.hasOwn(formats, name) ? formats[name] : undefined;
  if (looks === undefined) return true;
  return typeof looks === "function" ? looks(text) : looks.test(text);
}

function succeeds(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch {
    return false;
  }
}

function isIP(text: string): boolean {
  return !text.includes("/") && succeeds(() => canonicalIP(text));
}

function isDate(text: string): boolean {
  const date = new Date(`${text}T00:00:00Z`);
  return (
    /^\d{4}-\d{2}-\d{2}$/.test(text) &&
    !Number.isNaN(date.getTime()) &&
    date.toISOString().startsWith(text)
  );
}

function isISBN10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, "");
  const value = (digit: string) => (digit === "X" ? 10 : Number(digit));
  return (
    /^\d{9}[\dX]$/.test(digits) &&
    [...digits].reduce((sum, digit, i) => sum + (i + 1) * value(digit), 0) % 11 === 0
  );
}

function isISBN13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, "");
  return (
    /^\d{13}$/.test(digits) &&
    [...digits].reduce((sum, digit, i) => sum + (i % 2 === 0 ? 1 : 3) * Number(digit), 0) % 10 === 0
  );
}

/** Checks the issuer prefix and the Luhn check digit. */
function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, "");
  if (
    !/^(4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13}|3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11})$/.test(
      digits,
    )
  )
    return false;
  const sum = [...digits].reverse().reduce((total, digit, i) => {
    const value = Number(digit) * (i % 2 === 0 ? 1 : 2);
    return total + (value > 9 ? value - 9 : value);
  }, 0);
  return sum % 10 === 0;
}
