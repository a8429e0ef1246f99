/** Apart from ./classes, because these words go to the browser. */
export const en = {
  close: "Close",
  cancel: "Cancel",
  offline: "The server did not answer. Check your connection and try again.",
  restored: "This form shows changes that you made earlier and did not save.",
  discard: "Discard them",
  conflict: {
    mine: "Save mine",
    theirs: "Keep theirs",
    others: "Either choice also saves your other changes.",
    possible: "Not saved. Somebody may have changed this since your earlier visit. It is now:",
    unanswered:
      "Not saved. This has changed, perhaps by your own save that got no answer. It is now:",
    value: (label: string, value?: string) => `${label}: ${value || "none"}`,
    flag: (isOn: boolean): string => (isOn ? "yes" : "no"),
    tasks: "Tasks",
  },
  datesKeep: {
    label: "Should existing dates keep their time of day?",
    choices: {
      "": "Choose…",
      "time-of-day": "Yes, 23:59 stays 23:59",
      moment: "No, keep the same moments",
    },
    hint: "With Yes, due dates, extensions and exams move, except exams that a student has started. With No, nothing moves, and they are shown at another time of day.",
  },
  skipped: "These were skipped. Everything else is saved.",
  reason: "Reason",
  optional: "optional",
  reasonHint: "Affected students can read it in the history.",
  secretReasonHint: "Affected students can read it once they have opened the solutions.",
  search: "Search",
  notCounted: "does not count for now",
  more: (n: number) => `and ${n} more`,
  names: (names: readonly string[], others: number) =>
    names.join(", ") + (others > 0 ? ` and ${others} more` : ""),
  scoreTrend: (rises: number, falls: number, others: number) => {
    const verbs = { rise: rises, fall: falls, change: others };
    const counts = Object.entries(verbs).filter(([, n]) => n > 0);
    const parts = counts.map(([verb, n], index) => {
      const subject = index > 0 ? `${n}` : `${n} ${n === 1 ? "score" : "scores"}`;
      const manner = verb === "change" && index > 0 ? " in another way" : "";
      return `${subject} ${verb}${n === 1 ? "s" : ""}${manner}`;
    });
    return `If you confirm, ${new Intl.ListFormat("en").format(parts)}.`;
  },
  anyway: "Change these scores",
  all: (n: number) => `Select all ${n}`,
  chosen: (n: number) => `${n} selected`,
};

export const zh: typeof en = {
  close: "关闭",
  cancel: "取消",
  offline: "服务器没有响应，请检查网络后重试。",
  restored: "表单中是你之前填写、尚未保存的内容。",
  discard: "放弃这些修改",
  conflict: {
    mine: "保存我的",
    theirs: "保留对方的",
    others: "无论选哪一个，你的其他修改都会保存。",
    possible: "未保存：你上次填写之后，这些内容可能已被他人修改，现在是：",
    unanswered: "未保存：这些内容已有变化，也可能是你之前那次没有收到响应的保存造成的。现在是：",
    value: (label, value) => `${label}：${value || "无"}`,
    flag: (isOn) => (isOn ? "是" : "否"),
    tasks: "题目",
  },
  datesKeep: {
    label: "已有的日期是否保持原来的钟点？",
    choices: {
      "": "请选择…",
      "time-of-day": "是，23:59 仍是 23:59",
      moment: "否，保持实际时刻不变",
    },
    hint: "选“是”，截止时间、延期和考试都会随时区移动，已有学生开始作答的考试除外。选“否”，实际时刻不变，只是显示的钟点会不同。",
  },
  skipped: "以下各项已跳过，其余均已保存。",
  reason: "原因",
  optional: "选填",
  reasonHint: "受影响的学生可以在变更记录中看到。",
  secretReasonHint: "受影响的学生查看过答案后才能看到。",
  search: "搜索",
  notCounted: "暂不计分",
  more: (n) => `另有 ${n} 项`,
  names: (names, others) =>
    names.join("、") + (others > 0 ? ` 等 ${names.length + others} 人` : ""),
  scoreTrend: (rises, falls, others) => {
    const parts = [
      rises > 0 && `${rises} 项成绩提高`,
      falls > 0 && `${falls} 项成绩降低`,
      others > 0 && `${others} 项成绩有${rises + falls > 0 ? "其他" : ""}变动`,
    ];
    return `确认后，${parts.filter(Boolean).join("，")}。`;
  },
  anyway: "确认改变这些成绩",
  all: (n) => `全选（${n}）`,
  chosen: (n) => `已选 ${n}`,
};
