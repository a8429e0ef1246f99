/** Students' commands have their help and errors in both languages. */
import { isLocale, type Locale } from "@/lib/i18n/locales";
import * as commandHelp from "@/lib/i18n/messages/command-help";

const flag = /(?:^| )--lang[= ](\w+)/.exec(process.argv.slice(2).join(" "))?.[1];
const { LC_ALL, LC_MESSAGES, LANG } = process.env;
const wanted = [flag, (LC_ALL || LC_MESSAGES || LANG)?.slice(0, 2)];

/** The language of `--lang`, or else the terminal's. The help needs it before the arguments are parsed. */
export const language: Locale = wanted.find((tag): tag is Locale => isLocale(tag ?? "")) ?? "en";

export const help: typeof commandHelp.en = commandHelp[language];

const chinese: readonly (readonly [RegExp, string])[] = [
  [/^Usage:/, "用法："],
  [/^Arguments:/, "参数："],
  [/^Options:/, "选项："],
  [/^Commands:/, "命令："],
  [/^error: unknown option (.*)/, "未知选项 $1。"],
  [/^error: unknown command (.*)/, "未知命令 $1。"],
  [/^error: missing required argument (.*)/, "缺少参数 $1。"],
  [/^error: too many arguments.*/, "参数太多。"],
  [/^error: option (.*) argument missing/, "选项 $1 缺少值。"],
  [/^error: option (.*) argument (.*) is invalid\. /, "选项 $1 的值不能是 $2。"],
  [/^error: command-argument value (.*) is invalid for argument (.*?)\. /, "参数 $2 不能是 $1。"],
  [/^error: option (.*) cannot be used with option (.*)/, "选项 $1 不能和 $2 一起使用。"],
  [/Allowed choices are (.*)\./, "可选值：$1。"],
  [/\(Did you mean (?:one of )?(.*)\?\)/, "（是不是想用 $1？）"],
];

/** Translates a heading or an error of Commander, which has only English. */
export function translate(english: string): string {
  if (language !== "zh") return english;
  return chinese.reduce((result, [from, to]) => result.replace(from, to), english);
}
