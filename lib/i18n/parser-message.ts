import type { Locale } from "./locales";

const chinese = new Map([
  ["Expression expected.", "这里缺少表达式。"],
  ["Identifier expected.", "这里缺少名称（标识符）。"],
  ["Type expected.", "这里缺少类型。"],
  ["Declaration or statement expected.", "这里应当是声明或语句。是不是多了一个括号？"],
  ["Argument expression expected.", "这里缺少参数，或者少了右括号。"],
  ["Expression or comma expected.", "这里缺少表达式或逗号。"],
  ["Property assignment expected.", "这里应当是对象的属性，形如 name: value。"],
  ["Variable declaration expected.", "这里缺少变量名。"],
  ["Unterminated string literal.", "字符串缺少结尾的引号。"],
  ["Unterminated template literal.", "模板字符串缺少结尾的反引号。"],
  ["Unexpected keyword or identifier.", "这里不应出现这个关键字或名称。"],
  ["Invalid character.", "这里有无效字符。"],
]);

/** TypeScript's commonest syntax errors in the reader's language. Any other message stays as it is. */
export function parserMessage(message: string, locale: Locale): string {
  if (locale !== "zh") return message;
  return chinese.get(message) ?? message.replace(/^'(.+)' expected\.$/, "这里缺少“$1”。");
}
