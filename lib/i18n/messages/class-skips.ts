/** Says whom or what an action has left out, and why. */
const list = (locale: string, names: readonly string[]): string =>
  new Intl.ListFormat(locale).format(names);

export const en = {
  extension: (title: string, reason: string, names: readonly string[]) =>
    `${title} · ${reason}: ${list("en", names)}`,
  reasons: {
    unassigned: "not assigned to",
    hasTime: "already has at least that much time",
    hasNone: "has no extension to remove",
    hasSeenAnswers: "has already seen the solution",
  },
  noLateWork: (names: readonly string[]) => `No late work is waiting from ${list("en", names)}.`,
  begunExam: (title: string) => `${title} keeps its moment, because a student has started it.`,
};

export const zh: typeof en = {
  extension: (title, reason, names) => `${title} · ${reason}：${list("zh", names)}`,
  reasons: {
    unassigned: "没有这项作业",
    hasTime: "现有的截止时间已经不早于新时间",
    hasNone: "没有可取消的延期",
    hasSeenAnswers: "已经看过答案",
  },
  noLateWork: (names) => `${list("zh", names)}没有等待处理的迟交作答。`,
  begunExam: (title) => `已有学生开始作答，所以“${title}”仍在原来的时刻。`,
};
