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

const patterns: readonly (readonly [RegExp, string])[] = [
  [/^'(.+)' expected\.$/, "这里缺少“$1”。"],
  [/^Cannot find name '(.+)'\. Did you mean '(.+)'\?$/, "找不到名称“$1”。是不是想写“$2”？"],
  [/^Cannot find name '([^']+)'\.$/, "找不到名称“$1”。是拼错了，还是忘了导入？"],
  [
    /^Property '(.+)' does not exist on type '(.+)'\. Did you mean '(.+)'\?$/,
    "类型“$2”没有属性“$1”。是不是想写“$3”？",
  ],
  [/^Property '(.+)' does not exist on type '(.+)'\.$/, "类型“$2”没有属性“$1”。"],
  [/^Type '(.+)' is not assignable to type '(.+)'\.$/, "不能把“$1”类型的值赋给“$2”类型。"],
  [
    /^Argument of type '(.+)' is not assignable to parameter of type '(.+)'\.$/,
    "参数应当是“$2”类型，传入的却是“$1”。",
  ],
  [/^Expected ([\d-]+) arguments, but got (\d+)\.$/, "需要 $1 个参数，却传入了 $2 个。"],
  [/^'(.+)' is possibly '(.+)'\.$/, "“$1”可能是 $2。"],
  [/^Cannot assign to '(.+)' because it is a constant\.$/, "“$1”是常量，不能重新赋值。"],
];

/** TypeScript's commonest syntax and type errors in the reader's language. Any other message stays as it is. */
export function parserMessage(message: string, locale: Locale): string {
  if (locale !== "zh") return message;
  const known = patterns.find(([pattern]) => pattern.test(message));
  return chinese.get(message) ?? (known ? message.replace(...known) : message);
}
