import type { Caller } from "./open-requests";
import type { Context } from "./student";

/**
 * The lesson's editor checks no types, so `actual.lenght` would only show as NaN. This calls the student's function once more with a list that
 * fails the test where it is misused, which names the line. Only for an answer that is wrong anyway.
 */
export function failAtSlip(t: Context, desired: number, names: readonly string[]): void {
  const watched = new Proxy([...names], {
    get(list, name) {
      if (name === Symbol.toPrimitive) {
        return (hint: string) =>
          hint === "number"
            ? t.fail({
                en: "actual is a list of names, not a number. To count them, write actual.length.",
                zh: "actual 是名字的列表，不是数字。要得到个数，请写 actual.length。",
              })
            : list.join();
      }
      if (typeof name === "string" && !(name in list) && isMisspelled(name)) {
        const meant = meantBy(name);
        t.fail({
          en: `A list has no property “${name}”.${meant ? ` Did you mean “${meant}”?` : ""}`,
          zh: `列表没有“${name}”这个属性。${meant ? `是不是想写“${meant}”？` : ""}`,
        });
      }
      return Reflect.get(list, name) as unknown;
    },
  });
  const { create } = t.student.reconcile.reconcile(desired, watched);
  if (Number.isNaN(create)) {
    t.fail({
      en: "The number of pods to create is NaN: something in your calculation is not a number. desired is a number already, and actual.length is the number of pods.",
      zh: "要新建的个数是 NaN，说明算式里有一项不是数字。desired 本身就是数字，现有 Pod 的个数是 actual.length。",
    });
  }
}

/** `for…in` yields "0", "1" …, to which the API server would only answer "not found". No test has a pod with such a name. */
export function failAtIndex(t: Context, name: unknown): void {
  if ((typeof name !== "string" && typeof name !== "number") || !/^\d+$/.test(`${name}`)) return;
  t.fail({
    en: `No pod is named “${name}”. Did you write for...in? That gives you a list's indexes. To get the names, use for...of.`,
    zh: `没有名叫“${name}”的 Pod。是不是写成了 for...in？它遍历的是下标，要得到名字，请用 for...of。`,
  });
}

/** Passes that overlap act on the same missing pod twice, and no test could tell which pass wrote what. */
export function failAtEarlyReturn(t: Context, caller: Caller, request: string): never {
  return t.fail({
    en: `Your ${caller} returned without awaiting ${request}, so the next pass can create or delete the same pods again.`,
    zh: `你的 ${caller} 没有 await ${request} 就返回了，下一轮可能因此重复创建或删除 Pod。`,
  });
}

/** An index beyond the end is not a typing error, and `JSON.stringify` asks everything for `toJSON`. */
function isMisspelled(name: string): boolean {
  return /^[a-z_]/i.test(name) && !["toJSON", "undefined", "NaN"].includes(name);
}

function meantBy(name: string): string | undefined {
  if (/^(len|size|count)/i.test(name)) return "length";
  const word = name.toLowerCase();
  const lacks = (a: string, b: string) => [...a].filter((letter) => !b.includes(letter)).length;
  return ["length", "slice", "filter"].find(
    (known) => lacks(word, known) + lacks(known, word) <= 1,
  );
}
