import type { Locale } from "./locales";

/** What V8, QuickJS, SpiderMonkey and JavaScriptCore say. The first that fits counts. */
const patterns: readonly (readonly [RegExp, string])[] = [
  [
    /^.*(?:property '?Symbol\.iterator'?(?: of|,) .*|not an object \(evaluating '(?:\[.*|.* of .*)'\))$/,
    "要遍历的值是 undefined 或 null",
  ],
  [
    /^(.+) is not a function or its return value is not (?:async )?iterable$/,
    "$1 不是函数，或者它的返回值无法遍历",
  ],
  [/^value is not iterable$/, "这个值无法遍历。是不是漏写了 await，或者它不是数组？"],
  [
    /^(.+) is not (?:async )?iterable(?: \(.*\))?$/,
    "$1 无法遍历。是不是漏写了 await，或者它不是数组？",
  ],
  [/^Cannot read properties of (undefined|null) \(reading '(.*)'\)$/, "无法读取 $1 的属性“$2”"],
  [/^Cannot set properties of (undefined|null) \(setting '(.*)'\)$/, "无法设置 $1 的属性“$2”"],
  [/^cannot read property '(.*)' of (undefined|null)$/, "无法读取 $2 的属性“$1”"],
  [/^cannot set property '(.*)' of (undefined|null)$/, "无法设置 $2 的属性“$1”"],
  [/^can't access property "?(.*?)"?, (.*) is (undefined|null)$/, "$2 是 $3，无法访问它的属性“$1”"],
  [/^(undefined|null) is not an object \(evaluating '(.*)'\)$/, "计算 $2 时遇到了 $1"],
  [
    /^Cannot destructure property '(.*?)' (?:of .* as it is |from ).*$/,
    "无法从 undefined 或 null 中解构出“$1”",
  ],
  [/^Cannot convert undefined or null to object$/i, "这里需要对象，得到的却是 undefined 或 null"],
  [/^not a function$/, "调用的不是函数"],
  [/^(.+?) is not a function(?:\. \(In .*)?$/, "$1 不是函数"],
  [/^(.+?) is not a constructor(?: \(evaluating .*)?$/, "$1 不是构造函数，不能用 new 调用"],
  [/^(?:(\S+) is not defined|Can't find variable: (.+))$/, "$1$2 未定义"],
  [
    /^(?:[Cc]an(?:not|'t) access (?:lexical declaration )?'(.+)' before initialization\.?|(\S+) is not initialized)$/,
    "$1$2 还没有初始化就被使用了",
  ],
  [
    /^(?:Assignment to constant variable\.|invalid assignment to const '.*')$/,
    "不能给 const 变量重新赋值。需要修改的话，请用 let 声明",
  ],
  [
    /^(?:Cannot assign to read only property '(.*?)' of .*|['"](.*)['"] is read-only)$/,
    "“$1$2”是只读的，不能赋值",
  ],
  [/^Attempted to assign to readonly property\.$/, "不能给常量或只读属性赋值"],
  [
    /^(?:Maximum call stack size exceeded\.?|too much recursion|stack overflow)$/,
    "调用层数太深，栈溢出了",
  ],
  [/^invalid array length$/i, "数组长度无效：必须是非负整数"],
  [
    /^(?:reduce of )?empty array(?: with no initial value)?$/i,
    "对空数组调用 reduce 时必须给出初始值",
  ],
];

/** An engine's common exceptions, such as `TypeError: x is not a function`, in the reader's language. Any other stays as it is. */
export function engineMessage(thrown: string, locale: Locale): string {
  if (locale !== "zh") return thrown;
  // An engine's own messages are short; a long one was written by the student.
  const [, kind, said = ""] =
    /^((?:Type|Reference|Range|Internal)Error): (.{1,300})$/.exec(thrown) ?? [];
  const known = patterns.find(([pattern]) => pattern.test(said));
  return known ? `${kind}：${said.replace(...known)}` : thrown;
}
