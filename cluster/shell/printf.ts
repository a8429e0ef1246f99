/** C's `printf`, for the shell's command and for awk. */
import { unescaped } from "@/lib/contract/command-splitter/syntax";
import { CommandError, limited, NotSimulated } from "./process";

const maxWidth = 10_000;

/** As `toFixed`, but an exact tie goes to the even digit, as in C. */
function formatFixed(value: number, digits: number): string {
  const exact = value.toFixed(Math.min(100, digits + 30));
  const truncated = exact.slice(0, exact.indexOf(".") + digits + 1).replace(/\.$/, "");
  return /^50*$/.test(exact.slice(exact.indexOf(".") + digits + 1)) && /[02468]$/.test(truncated)
    ? truncated
    : value.toFixed(digits);
}

const formatExponential = (value: number, digits: number) =>
  value.toExponential(digits).replace(/(e[-+])(\d)$/, "$10$2");

/** `%g`, for a value that is not negative. */
function formatGeneral(value: number, precision: number): string {
  const exponent = Number(formatExponential(value, precision - 1).split("e")[1]);
  const text =
    exponent < -4 || exponent >= precision
      ? formatExponential(value, precision - 1)
      : formatFixed(value, precision - 1 - exponent);
  return text.includes(".") ? text.replace(/\.?0*(e|$)/, "$1") : text;
}

function digitsOf(value: number, kind: string, precision: number | undefined): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? "nan" : "inf";
  const places = Math.min(60, precision ?? 6);
  if (kind === "f") return formatFixed(value, places);
  if (kind === "e") return formatExponential(value, places);
  if (kind === "g") return formatGeneral(value, places || 1);
  return BigInt(Math.trunc(value))
    .toString(kind === "x" ? 16 : kind === "o" ? 8 : 10)
    .padStart(precision ?? 0, "0");
}

export interface Arguments {
  /** The next argument, for the conversion `s`, `c`, `b` or `q`. */
  text(kind: string): string;
  number(): number;
}

export function format(template: string, values: Arguments): string {
  let length = 0;
  return template.replace(
    // A conversion is `%[flags][width][.precision]kind`. The length modifiers `l` and `ll` are ignored.
    /%([-+ 0#]{0,5})(\d+|\*)?(?:\.(\d*|\*))?l{0,2}([^]?)/g,
    (conversion, flags: string, width = "0", precision: string | undefined, kind: string) => {
      if (kind === "%") return "%";
      if (!/[diufeEgGxXoscbq]/.test(kind) || flags.includes("#"))
        throw new NotSimulated(`the format ${conversion}`);
      const size = width === "*" ? values.number() : Number(width);
      const places =
        precision === undefined
          ? undefined
          : precision === "*"
            ? values.number()
            : Number(precision);
      if (Math.abs(size) > maxWidth || (places ?? 0) > maxWidth)
        throw new CommandError(`a field may be ${maxWidth} characters wide`, 2);
      let text: string;
      if ("scbq".includes(kind)) text = values.text(kind).slice(0, places);
      else {
        const value = values.number();
        const sign =
          (/[diu]/.test(kind) ? Math.trunc(value) : value) < 0
            ? "-"
            : (/[+ ]/.exec(flags)?.[0] ?? "");
        if (sign === "-" && /[uxXo]/.test(kind))
          throw new NotSimulated(`${conversion} of a negative number`);
        const digits = digitsOf(Math.abs(value), kind.toLowerCase(), places);
        text =
          sign +
          (/[A-Z]/.test(kind) ? digits.toUpperCase() : digits).padStart(
            /^[^-]*0[^-]*$/.test(flags) ? size - sign.length : 0,
            "0",
          );
      }
      text = flags.includes("-") || size < 0 ? text.padEnd(Math.abs(size)) : text.padStart(size);
      limited({ length: (length += text.length) });
      return text;
    },
  );
}

/** The shell's `printf`, which repeats its format until all arguments are used. */
export function applyFormat(
  template: string,
  args: readonly string[],
  spend: (units: number) => void,
): string {
  let next = 0;
  const values: Arguments = {
    text(kind) {
      const text = args[next++] ?? "";
      if (kind === "q") return text.replace(/[^\w@%+=:./-]/g, "\\$&") || "''";
      return kind === "b" ? unescaped(text) : kind === "c" ? text.slice(0, 1) : text;
    },
    number() {
      const text = args[next++] ?? "";
      const value = /^['"]./.test(text)
        ? text.codePointAt(1)!
        : Number(text.replace(/^0(?=\d+$)/, "0o"));
      if (Number.isNaN(value)) throw new CommandError(`${text}: invalid number`);
      return value;
    },
  };
  let text = "";
  do {
    spend(5 + template.length);
    text = limited(text + format(unescaped(template, "\\\"'"), values));
  } while (next > 0 && next < args.length);
  return text;
}
