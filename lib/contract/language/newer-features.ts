/** The built-ins that the server's sandbox has, and that a supported browser or Node may lack. */
import type { Text } from "../text";

const members: Readonly<Record<string, string>> = {
  Array: "fromAsync",
  "ArrayBuffer.prototype":
    "resize transfer transferToFixedLength transferToImmutable sliceToImmutable",
  "DataView.prototype": "getFloat16 setFloat16",
  Error: "isError",
  Iterator: "from concat zip zipKeyed",
  "Iterator.prototype":
    "map filter take drop flatMap reduce toArray forEach some every find chunks windows includes join",
  JSON: "rawJSON isRawJSON",
  Map: "groupBy",
  "Map.prototype": "getOrInsert getOrInsertComputed",
  Math: "f16round sumPrecise",
  Object: "groupBy",
  Promise: "withResolvers try",
  RegExp: "escape",
  "Set.prototype":
    "union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom",
  Symbol: "dispose asyncDispose",
  Uint8Array: "fromBase64 fromHex",
  "Uint8Array.prototype": "toBase64 toHex setFromBase64 setFromHex",
  "WeakMap.prototype": "getOrInsert getOrInsertComputed",
};

/** Those features that a realm lacks, as paths such as `Set.prototype.union`. */
export function missingFeatures(realm: object): string[] {
  const read = (path: string): unknown =>
    path.split(".").reduce<unknown>((owner, key) => Reflect.get(Object(owner), key), realm);
  return Object.entries(members)
    .flatMap(([owner, names]) => names.split(" ").map((name) => `${owner}.${name}`))
    .filter((path) => read(path) === undefined);
}

export function explainMissingFeature(path: string): Text {
  return {
    en: `This version of your browser (or Node) lacks ${path}, although the server's grader has it. To run the tests here, update it, or write the code without this feature.`,
    zh: `当前版本的浏览器（或 Node）不支持 ${path}，但服务器的评测支持。要在这里运行测试，请升级，或者换一种写法。`,
  };
}

/** For a file that our compiler accepts and the browser cannot parse. */
export function explainNewerSyntax(file: string): Text {
  return {
    en: `This browser cannot read ${file}. It probably lacks newer syntax, such as \`using\` or a recent feature of regular expressions. Update the browser, or write the code without it.`,
    zh: `当前浏览器无法解析 ${file}，很可能是不支持较新的语法，比如 \`using\` 或正则表达式的新特性。请升级浏览器，或者换一种写法。`,
  };
}
