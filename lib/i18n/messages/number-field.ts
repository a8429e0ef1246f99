/** Why a number field refuses its text. These words go to the browser. */
export const en = {
  unreadable: (typed: string) => `“${typed}” is not a number.`,
  ambiguous: (typed: string, first: number, second: number) =>
    `“${typed}” could mean ${first} or ${second}. Type the one that you mean.`,
  empty: "Enter a number first.",
  notAnAnswer: (typed: string, unit: string | undefined) =>
    `“${typed}” is not a number${unit ? ` in ${unit}` : ""}. Type one such as 12.5, 1/4 or 3e8.`,
  readAs: (number: string) => `Read as ${number}.`,
  notMarked: (typed: string) => `“${typed}” has no clear value, so it earns no points.`,
  key: (number: string) => `The answer is ${number}.`,
  expected: (min: number, max: number, decimals: number) =>
    decimals === 0
      ? `Enter a whole number from ${min} to ${max}.`
      : `Enter a number from ${min} to ${max}, with at most ${decimals} decimal ${decimals === 1 ? "place" : "places"}.`,
};

export const zh: typeof en = {
  unreadable: (typed) => `“${typed}”不是数字。`,
  ambiguous: (typed, first, second) =>
    `“${typed}”既可能是 ${first}，也可能是 ${second}，请直接输入其中一个。`,
  empty: "请先输入一个数。",
  notAnAnswer: (typed, unit) =>
    `无法识别“${typed}”。请只用阿拉伯数字作答，例如 12.5、1/4 或 3e8${unit ? `（单位：${unit}）` : ""}。`,
  readAs: (number) => `识别为 ${number}。`,
  notMarked: (typed) => `“${typed}”的数值不明确，因此不得分。`,
  key: (number) => `答案是 ${number}。`,
  expected: (min, max, decimals) =>
    decimals === 0
      ? `请输入 ${min} 到 ${max} 之间的整数。`
      : `请输入 ${min} 到 ${max} 之间的数，最多 ${decimals} 位小数。`,
};
