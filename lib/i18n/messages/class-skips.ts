/** Says whom or what an action has left out, and why. */
const list = (locale: string, names: readonly string[]): string =>
  new Intl.ListFormat(locale).format(names);

function listSome(locale: string, names: readonly string[], others: number): string {
  const rest = locale === "zh" ? `另外 ${others} 人` : `${others} more`;
  return list(locale, others > 0 ? [...names, rest] : names);
}

export const en = {
  extension: (title: string, reason: string, names: readonly string[]) =>
    `${title} · ${reason}: ${list("en", names)}`,
  reasons: {
    unassigned: "not assigned to",
    hasTime: "already has at least that much time",
    hasNone: "has no extension to remove",
    hasSeenAnswers: "has already seen the solution (you can override or excuse instead)",
  },
  noLateWork: (names: readonly string[]) => `No late work is waiting from ${list("en", names)}.`,
  reopenedSet: (names: readonly string[], others: number) =>
    `Nothing was saved, because these students have already seen the solution: ${listSome("en", names, others)}. The problem set stays closed to them, and only the others get more time.`,
  reopenedExam:
    "Nothing was saved, because students have already read this exam’s solutions. If you open it again, those who have not sat it can get the answers from them. A new exam with other questions avoids that.",
  begunExam: (title: string) => `${title} keeps its moment, because a student has started it.`,
};

export const zh: typeof en = {
  extension: (title, reason, names) => `${title} · ${reason}：${list("zh", names)}`,
  reasons: {
    unassigned: "没有这项作业",
    hasTime: "现有的截止时间已经不早于新时间",
    hasNone: "没有可取消的延期",
    hasSeenAnswers: "已经看过答案（可以改分或设为免做）",
  },
  noLateWork: (names) => `${list("zh", names)}没有等待处理的迟交作答。`,
  reopenedSet: (names, others) =>
    `尚未保存，因为以下学生已经看过答案：${listSome("zh", names, others)}。习题不会再对他们开放，只有其他学生能获得更多时间。`,
  reopenedExam:
    "尚未保存，因为已有学生看过这场考试的答案。重新开放后，还没参加的学生可以从他们那里得到答案。另设一场考试并换用别的题目，就不会有这个问题。",
  begunExam: (title) => `已有学生开始作答，所以“${title}”仍在原来的时刻。`,
};
