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
  ["Cannot use keyword 'await' outside an async function", "“await”只能在 async 函数内部使用。"],
  ["Decimals with leading zeros are not allowed.", "数字不能以多余的 0 开头。"],
  [
    "An identifier or keyword cannot immediately follow a numeric literal.",
    "数字后面不能紧跟名称或关键字。",
  ],
  [
    "Unexpected token. A constructor, method, accessor, or property was expected.",
    "类里只能写构造函数、方法和属性。是不是多了或少了一个花括号？",
  ],
  ["Expected '=' for property initializer.", "属性的初始值前面缺少“=”。"],
  ["Unterminated regular expression literal.", "正则表达式缺少结尾的“/”。是不是多了一个斜杠？"],
  ["Parameter declaration expected.", "这里缺少参数名。"],
  ["Declaration expected.", "这里缺少声明。"],
  ["Property or signature expected.", "这里应当是类型的属性或方法。"],
  ["Property destructuring pattern expected.", "这里应当是要解构的属性名。"],
  ["Variable declaration not allowed at this location.", "这里不能声明变量。"],
  ["An element access expression should take an argument.", "方括号里缺少下标。"],
]);

const patterns: readonly (readonly [RegExp, string])[] = [
  [/^'(.+)' expected\.$/, "这里缺少“$1”。"],
  [/^Unknown keyword or identifier\. Did you mean '(.+)'\?$/, "无法识别这个词。是不是想写“$1”？"],
  [
    /^'(.+)' is not allowed as a (?:variable declaration|parameter) name\.$/,
    "“$1”是关键字，不能用作名称。",
  ],
  [
    /^Identifier expected\. '(.+)' is a reserved word.*/,
    "这里缺少名称。“$1”是关键字，不能用作名称。",
  ],
  [
    /^Declaration or statement expected\. This '=' follows.*/,
    "“=”不能跟在代码块后面。如果是解构赋值，请用圆括号把整个赋值括起来。",
  ],
];

/**
 * The graders' commonest syntax errors in the reader's language. Any other message stays as it is. (The full editor has all of
 * TypeScript's own translations, which are too large for a page.)
 */
export function parserMessage(message: string, locale: Locale): string {
  if (locale !== "zh") return message;
  const known = patterns.find(([pattern]) => pattern.test(message));
  return chinese.get(message) ?? (known ? message.replace(...known) : message);
}
