import { notCallable } from "../../contract/failure-messages";
import { explainMissingFeature, missingFeatures } from "../../contract/language/newer-features";
import { explainUnavailable } from "../../contract/language/unavailable";
import type { Text } from "../../contract/text";
import { describe } from "./print";
import { refusalOf } from "./redefine";

const notDefined = [/^(.*) is not defined$/, /^Can't find variable: (.*)$/];

/**
 * The engines' error messages, and their explanations. `(…)` captures a name that all engines
 * include.
 */
const explanations: readonly {
  readonly says: readonly RegExp[];
  readonly means: (name: string) => Text;
}[] = [
  {
    says: [
      /^Cannot (?:read|set) properties of (?:undefined|null) \((?:reading|setting) '(.*)'\)$/,
      /^cannot (?:read|set) property '(?!Symbol\.)(.*)' of (?:undefined|null)$/,
      /^can't access property (?!Symbol\.)"?(.*?)"?(?:, .* is| of) (?:undefined|null)$/,
      /^(?:undefined|null) is not an object \(evaluating '(?!\[|.* of ).*?(?:\.([\w$#]+)|\])(?: ?=.*)?'\)$/,
    ],
    means: (name) =>
      /^[A-Za-z_$][\w$]*$/.test(name)
        ? {
            en: `Your code, or a function that it calls, reads or sets “${name}” on a value that is undefined or null. Look at what comes before “.${name}”, or at the arguments of the call. Where should that value have come from?`,
            zh: `你的代码或它调用的函数要取某个值的“${name}”，但这个值是 undefined 或 null。请看“.${name}”前面的部分，或者调用时传入的参数：这个值本该从哪里来？`,
          }
        : {
            en: "Your code, or a function that it calls, reads or sets an item of a value that is undefined or null. Where should that value have come from?",
            zh: "你的代码或它调用的函数要取某个值里的一项，但这个值是 undefined 或 null。它本该从哪里来？",
          },
  },
  {
    says: [
      /^(?:.* is )?not a (?:function|constructor)$/,
      /^.* is not a function\. \(In /,
      /^.* is not a constructor \(evaluating /,
    ],
    means: () => notCallable,
  },
  {
    // QuickJS and JavaScriptCore use the same words for a frozen object and for a `const`.
    says: [
      /^Cannot (?:assign to read only|delete) property /,
      /^(?:.* )?(?:object|Object|Array) (?:that )?is not extensible\.?$/,
      /^['"].*['"] is read-only$/,
      /^(?:could not|Unable to) delete property\.?$/,
      /^property .* is non-configurable and can't be deleted$/,
      /^can't define array index property past the end of an array with non-writable length$/,
      /^Attempted to assign to readonly property\.$/,
      /^(?:Assignment to constant variable\.|invalid assignment to const '.*')$/,
    ],
    means: () => ({
      en: "Your code changes something that is read-only. If it is an object or array that your code was given, change a copy, such as `{ ...object }` or `[...array]`. Note that `sort`, `reverse`, `push` and `splice` change an array in place. If it is a `const` variable, declare it with `let`.",
      zh: "你的代码修改了只读的值。如果它是传给你的对象或数组，请先复制再修改，例如 `{ ...object }` 或 `[...array]`。注意 `sort`、`reverse`、`push` 和 `splice` 都会直接修改原数组。如果它是 `const` 变量，请改用 `let` 声明。",
    }),
  },
  {
    says: notDefined,
    means: (name) => ({
      en: `Your code uses “${name}”, which does not exist. Is it misspelled, or not imported?`,
      zh: `你的代码用到了“${name}”，但它不存在。是拼错了，还是忘了导入？`,
    }),
  },
  {
    says: [/call stack size exceeded/, /^too much recursion$/],
    means: () => ({
      en: "Your code has calls that are nested too deeply. Does a recursive function miss its base case? If it is right but needs more than about 5,000 nested calls, use a loop.",
      zh: "你的代码调用层数太深。递归函数是不是漏了终止条件？如果递归本身没错，但深度超过约 5000 层，请改用循环。",
    }),
  },
];

/** The error types that engines throw. Errors that code throws itself need no explanation. */
const kinds: ReadonlySet<string> = new Set([
  "TypeError",
  "ReferenceError",
  "RangeError",
  "InternalError",
]);

/**
 * Explains an engine's error in the same words for every engine. Undefined if it needs no
 * explanation.
 */
export function explainEngineError(thrown: unknown): Text | undefined {
  if (!(thrown instanceof Error) || !kinds.has(thrown.name)) return undefined;
  const said = String(thrown.message).slice(0, 500);
  for (const { says, means } of explanations) {
    for (const pattern of says) {
      const found = pattern.exec(said);
      if (found) return means(found[1] ?? "");
    }
  }
  return undefined;
}

/** Explains an error that comes from a built-in which labs, or this engine, lack. Never throws. */
export function explainMissingBuiltIn(thrown: unknown): Text | undefined {
  const [, said = ""] = /^(?:Type|Reference)Error: (.{1,500})/.exec(describe(thrown)) ?? [];
  const name = notDefined.map((pattern) => pattern.exec(said)?.[1]).find(Boolean) ?? "";
  if (name === "Iterator") return explainMissingFeature(name);
  return refusalOf(thrown) ?? explainUnavailable(name) ?? explainMissingMethod(said);
}

/** An engine's message has no types, so the method could also be one of the student's own. */
function explainMissingMethod(said: string): Text | undefined {
  const [, owner = "", name] = /^(.*?)\.(\w+) is not a function/.exec(said) ?? [];
  if (name === undefined) return undefined;
  const missing = missingFeatures(globalThis);
  if (missing.includes(`${owner}.${name}`)) return explainMissingFeature(`${owner}.${name}`);
  // Arrays have methods such as `map` too, so those count only on what is surely an iterator.
  if (name in [] && !/\.(keys|values|entries|matchAll)\([^()]*\)$/.test(owner)) return undefined;
  const path = missing.find((one) => one.endsWith(`.prototype.${name}`));
  if (!path) return undefined;
  const { en, zh } = explainMissingFeature(path);
  return {
    en: `This object has no method “${name}”. Do you mean the built-in one? ${en}`,
    zh: `这个对象没有“${name}”方法。你要用的是内置方法吗？${zh}`,
  };
}
