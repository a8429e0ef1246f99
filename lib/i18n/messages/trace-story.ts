/** The short story of a failed run. Names, messages and times come formatted. */
const en = {
  title: "The events that led to this failure",
  sentence: (text: string) => (/[.!?…]$/.test(text) ? text : `${text}.`),
  omitted: (total: string, isTruncated: boolean) =>
    `The run has ${isTruncated ? "over " : ""}${total} events. The others are left out.`,
  test: (what: string) => `The test: ${what}`,
  finds: (what: string) => `The test finds a mistake: ${what}`,
  answered: (request: string, response: string) => `${request}, and gets ${response}`,
  repeated: (what: string, count: number, until: string | undefined) =>
    `${what} (${count} times${until ? `, until ${until}` : ""})`,
  restarts: (crash: string, time: string | undefined) =>
    `${crash}. It restarts at ${time ?? "once"}`,
  lasts: (fault: string, time: string) => `Until ${time}, ${fault}`,
  begins: (fault: string) => `From now on, ${fault}`,
};

const zh: typeof en = {
  title: "导致这次失败的事件",
  sentence: (text) => (/[。！？…]$/.test(text) ? text : `${text}。`),
  omitted: (total, isTruncated) =>
    `这次运行${isTruncated ? "有超过" : "共有"} ${total} 个事件，其余的已省略。`,
  test: (what) => `测试：${what}`,
  finds: (what) => `测试发现了错误：${what}`,
  answered: (request, response) => `${request}，得到 ${response}`,
  repeated: (what, count, until) => `${what}（共 ${count} 次${until ? `，直到 ${until}` : ""}）`,
  restarts: (crash, time) => `${crash}，${time ? `在 ${time} ` : "随即"}重启`,
  lasts: (fault, time) => `${fault}，持续到 ${time}`,
  begins: (fault) => `从此刻起，${fault}`,
};

export const storyMessages = { en, zh };
