/** The short story of a failed run. Names, messages and times come formatted. */
const en = {
  title: "The events that led to this failure",
  sentence: (text: string) => (/[.!?…]$/.test(text) ? text : `${text}.`),
  test: (what: string) => `The test: ${what}`,
  restarts: (crash: string, time: string | undefined) =>
    `${crash}. It restarts at ${time ?? "once"}`,
  lasts: (fault: string, time: string) => `Until ${time}, ${fault}`,
  begins: (fault: string) => `From now on, ${fault}`,
  lastStep: (time: string, step: string) => `A crash follows this step at ${time}: ${step}`,
  unsynced: (keys: number) => `It loses ${keys} unsynced ${keys === 1 ? "key" : "keys"}.`,
  betweenSentences: " ",
};

const zh: typeof en = {
  title: "导致这次失败的事件",
  sentence: (text) => (/[。！？…]$/.test(text) ? text : `${text}。`),
  test: (what) => `测试：${what}`,
  restarts: (crash, time) => `${crash}，${time ? `在 ${time} ` : "随即"}重启`,
  lasts: (fault, time) => `${fault}，持续到 ${time}`,
  begins: (fault) => `从此刻起，${fault}`,
  lastStep: (time, step) => `崩溃发生在 ${time} 的这一步之后：${step}`,
  unsynced: (keys) => `${keys} 个未落盘的 key 丢失。`,
  betweenSentences: "",
};

export const storyMessages = { en, zh };
