/** Options and values that several commands take. */
import { InvalidArgumentError, Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { text } from "./language";

export const langOption = (): Option =>
  new Option("--lang <lang>", text("the language of the output", "输出所用的语言")).choices(
    locales,
  );

export const seedOption = (): Option =>
  new Option("--seed <N>", text("uses another random seed", "换一个随机种子")).argParser(
    wholeNumber(0, 0xffffffff),
  );

export const jsonOption = (): Option =>
  new Option("--json", text("prints the report as JSON", "以 JSON 格式输出结果"));

export function wholeNumber(least: number, most: number): (value: string) => number {
  return (value) => {
    if (/^\d+$/.test(value) && Number(value) >= least && Number(value) <= most)
      return Number(value);
    throw new InvalidArgumentError(
      text(
        `It must be a whole number from ${least} to ${most}.`,
        `它必须是 ${least} 到 ${most} 之间的整数。`,
      ),
    );
  };
}
