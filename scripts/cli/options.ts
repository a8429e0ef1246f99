/** Options and values that several commands take. */
import { InvalidArgumentError, Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { help } from "./language";

export const langOption = (): Option =>
  new Option("--lang <lang>", help.options.lang).choices(locales);

export const seedOption = (): Option =>
  new Option("--seed <N>", help.options.seed).argParser(wholeNumber(0, 0xffffffff));

export const jsonOption = (): Option => new Option("--json", help.options.json);

export function wholeNumber(least: number, most: number): (value: string) => number {
  return (value) => {
    if (/^\d+$/.test(value) && Number(value) >= least && Number(value) <= most)
      return Number(value);
    throw new InvalidArgumentError(help.wholeNumber(least, most));
  };
}
