import { collate } from "./collation";
import { checkLocale } from "./locale-options";
import { redefine } from "./redefine";

/** Gives the locale methods of strings, numbers and arrays the results of en-US in every engine. */
export function installLocale(): void {
  const { concat, toLowerCase, toUpperCase } = String.prototype;
  redefine(String.prototype, {
    localeCompare(this: string, that: string, locales?: unknown, options?: unknown): number {
      return collate(concat.call(this), `${that}`, locales, options);
    },
    toLocaleLowerCase(this: string, locales?: unknown): string {
      checkLocale("toLocaleLowerCase", locales, undefined, {});
      return toLowerCase.call(this);
    },
    toLocaleUpperCase(this: string, locales?: unknown): string {
      checkLocale("toLocaleUpperCase", locales, undefined, {});
      return toUpperCase.call(this);
    },
  });
  for (const prototype of [Number.prototype, BigInt.prototype]) {
    redefine(prototype, {
      toLocaleString(this: number | bigint, locales?: unknown, options?: unknown): string {
        return formatNumber(this.valueOf(), locales, options);
      },
    });
  }
  for (const prototype of [Array.prototype, Object.getPrototypeOf(Int8Array.prototype) as object]) {
    redefine(prototype, {
      toLocaleString(
        this: ArrayLike<number | undefined>,
        locales?: string,
        options?: object,
      ): string {
        return Array.from(this, (item) => item?.toLocaleString(locales, options)).join();
      },
    });
  }
}

const digitCounts = Array.from({ length: 21 }, (_, count) => count);

const numberOptions = {
  style: ["decimal"],
  useGrouping: [true, false],
  minimumFractionDigits: digitCounts,
  maximumFractionDigits: digitCounts,
} as const;

function formatNumber(value: number | bigint, locales: unknown, options: unknown): string {
  const {
    useGrouping = true,
    minimumFractionDigits: minDigits = 0,
    maximumFractionDigits: maxDigits = Math.max(3, minDigits),
  } = checkLocale("toLocaleString", locales, options, numberOptions);
  if (minDigits > maxDigits)
    throw new RangeError("maximumFractionDigits is below minimumFractionDigits.");
  if (typeof value === "number" && !isFinite(value)) return String(value).replace("Infinity", "∞");
  const digits = String(scaleToInteger(value, maxDigits)).padStart(maxDigits + 1, "0");
  const whole = digits.slice(0, digits.length - maxDigits);
  const fraction = digits.slice(whole.length).replace(/0+$/, "").padEnd(minDigits, "0");
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const grouped = useGrouping ? whole.replace(/\B(?=(\d{3})+$)/g, ",") : whole;
  return sign + grouped + (fraction && `.${fraction}`);
}

/** |value| × 10^places. Unlike `toFixed`, this rounds the decimal digits, not the binary value. */
function scaleToInteger(value: number | bigint, places: number): bigint {
  const [, whole = "", fraction = "", exponent = "0"] =
    /(\d+)(?:\.(\d+))?(?:e(.+))?/.exec(String(value)) ?? [];
  const shift = Number(exponent) - fraction.length + places;
  const digits = BigInt(whole + fraction);
  const unit = 10n ** BigInt(Math.abs(shift));
  return shift >= 0 ? digits * unit : (digits + unit / 2n) / unit;
}
