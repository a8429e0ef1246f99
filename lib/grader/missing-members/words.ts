import type { Text } from "../../contract/text";
import { isStatic, type MissingMember } from "./compare";
import type { Declaration } from "./outline";

export function joinSentences(...sentences: readonly (Text | undefined)[]): Text {
  const given = sentences.flatMap((sentence) => (sentence?.en ? [sentence] : []));
  return { en: given.map(({ en }) => en).join(" "), zh: given.map(({ zh }) => zh).join("") };
}

export function describeMissing({ wanted, found }: MissingMember): Text {
  return joinSentences(describeWanted(wanted), found && describeFound(wanted, found));
}

export function describePossibleCause(missing: MissingMember): Text {
  const { en, zh } = describeMissing(missing);
  return {
    en: `The test calls a method that the value from your code does not have. This may be the reason: ${en}`,
    zh: `测试调用了一个方法，但它从你的代码得到的值没有这个方法。可能的原因：${zh}`,
  };
}

function describeWanted(wanted: Declaration): Text {
  const { name, owner, file } = wanted;
  if (wanted.scope === "module")
    return { en: `${file} does not export \`${name}\`.`, zh: `${file} 没有导出 \`${name}\`。` };
  const noun = wanted.isCallable ? { en: "method", zh: "方法" } : { en: "property", zh: "属性" };
  const { en, zh } = isStatic(wanted) ? { en: `static ${noun.en}`, zh: `静态${noun.zh}` } : noun;
  return owner
    ? { en: `\`${owner}\` has no ${en} \`${name}\`.`, zh: `\`${owner}\` 没有${zh} \`${name}\`。` }
    : { en: `Your code defines no ${en} \`${name}\`.`, zh: `你的代码没有定义${zh} \`${name}\`。` };
}

/** Says how the student's declaration differs from the wanted one. */
export function describeFound(wanted: Declaration, found: Declaration): Text {
  const { name, file, line } = found;
  const en = `\`${name}\` (${file}, line ${line})`;
  const zh = `${file} 第 ${line} 行的 \`${name}\` `;
  if (name === `#${wanted.name}`) {
    return {
      en: `${en} is private, so only its own class can use it.`,
      zh: `${zh}是私有成员，只能在类的内部使用。`,
    };
  }
  if (name !== wanted.name) return suggestRename(wanted.name, found);
  if (found.scope === "module")
    return { en: `Write \`export\` before ${en}.`, zh: `请在 ${zh}前面加上 \`export\`。` };
  if (isStatic(found) !== isStatic(wanted)) {
    return isStatic(found)
      ? {
          en: `${en} is static, so it belongs to the class and not to its objects.`,
          zh: `${zh}是静态成员，属于类本身，不属于它的实例。`,
        }
      : { en: `${en} lacks \`static\`.`, zh: `${zh}缺少 \`static\`。` };
  }
  return found.isCallable
    ? { en: `${en} is a method, not a property.`, zh: `${zh}是方法，不是属性。` }
    : { en: `${en} is a property, so it cannot be called.`, zh: `${zh}是属性，不能调用。` };
}

export const suggestRename = (wanted: string, { name, file, line }: Declaration): Text => ({
  en: `Should \`${name}\` (${file}, line ${line}) be named \`${wanted}\`?`,
  zh: `${file} 第 ${line} 行的 \`${name}\` 是不是应该叫 \`${wanted}\`？`,
});

export const suggestName = (name: string | undefined): Text | undefined =>
  name ? { en: `Do you mean \`${name}\`?`, zh: `是不是想写 \`${name}\`？` } : undefined;

export const suggestSpelling = (written: string, meant: string): Text => ({
  en: `Is \`${written}\` a misspelling of \`${meant}\`?`,
  zh: `\`${written}\` 是不是 \`${meant}\` 的笔误？`,
});

export const describeOwnCall = (name: string): Text => ({
  en: `Your code calls \`${name}\`, but there is no function or method of that name here.`,
  zh: `你的代码调用了 \`${name}\`，但这里没有这个名字的函数或方法。`,
});

export const describeTestCall = (name: string): Text => ({
  en: `The test calls \`${name}\`, but the value that it got from your code has no such method.`,
  zh: `测试调用了 \`${name}\`，但它从你的代码得到的值没有这个方法。`,
});

export const describeWrongKey = (wanted: string, found: string): Text => ({
  en: `The result has a property \`${found}\` where the test expects \`${wanted}\`.`,
  zh: `结果里的属性叫 \`${found}\`，而测试期望的是 \`${wanted}\`。`,
});
