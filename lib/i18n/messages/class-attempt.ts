/** The page of one attempt, and the comments on a student's work. */
export const en = {
  attempt: {
    stages(n: number, all: number): string {
      if (all > 1) return `${n} of ${all} stages passed`;
      return n > 0 ? "Passed" : "Not passed";
    },
    notBegun: "This submission shows no work on this stage yet.",
    position: (n: number, all: number) => `Attempt ${n} of ${all}`,
    earlier: "Earlier attempt",
    later: "Later attempt",
    previousStudent: "Previous student",
    nextStudent: "Next student",
    firstFailure: "First failure",
    showLine: (file: string, line: number) => `Show line ${line} of ${file}`,
    report: "Full report",
    files: "Files",
    legend: "+ marks the lines that are not from the starter.",
    ownCount(n: number): string {
      if (n === 0) return "no new lines";
      return `${n} new or changed ${n === 1 ? "line" : "lines"}`;
    },
    own: { sign: "Not from the starter", fold: "Starter code, lines {first}–{last}" },
    unknownStarter:
      "It is not known which version of the starter this file began from. Some lines with a + may come from an earlier version.",
    changes: "Changes since the previous attempt",
    unchanged: "No changes.",
    rewritten: "Too many changes to show.",
    comments: "Comments",
    unread: "Unread",
    deleteComment: "Delete",
    deleteText: "No one will see this comment anymore.",
    reply: "Reply",
    readers: {
      staff: "The student sees on every page that there is a new message.",
      student: "Ask a question or contest a score. Only you and the class’s staff can read it.",
    },
    sendReply: "Send reply",
    form: {
      add: "Add a comment",
      hint: "To comment, press a line’s number (↑ and ↓ move between them).",
      codeHint: "Put code in `backticks`, or between two lines of ```.",
      onLine: "Comment on line {line}",
      text: "Comment",
      send: "Send comment",
    },
  },
};

export const zh: typeof en = {
  attempt: {
    stages(n, all) {
      if (all > 1) return `${n}/${all} 个阶段通过`;
      return n > 0 ? "已通过" : "未通过";
    },
    notBegun: "从这次提交看不出这个阶段已经开始。",
    position: (n, all) => `第 ${n} 次提交，共 ${all} 次`,
    earlier: "上一次提交",
    later: "下一次提交",
    previousStudent: "上一位学生",
    nextStudent: "下一位学生",
    firstFailure: "第一个失败的测试",
    showLine: (file, line) => `查看 ${file} 第 ${line} 行`,
    report: "完整测试报告",
    files: "文件",
    legend: "带 + 的行是在初始代码之外写的。",
    ownCount: (n) => (n === 0 ? "没有新写的行" : `新写或修改了 ${n} 行`),
    own: { sign: "不属于初始代码", fold: "初始代码，第 {first}–{last} 行" },
    unknownStarter:
      "无法确定这个文件是从哪一版初始代码写起的，带 + 的行可能有一些来自旧版初始代码。",
    changes: "与上一次提交的差异",
    unchanged: "没有改动。",
    rewritten: "改动太多，无法逐行显示。",
    comments: "批注",
    unread: "未读",
    deleteComment: "删除",
    deleteText: "删除后，所有人都看不到这条批注。",
    reply: "回复",
    readers: {
      staff: "学生在任何页面都能看到有新消息。",
      student: "可以在这里提问或申请复核分数，只有你和本班的教师、助教能看到。",
    },
    sendReply: "发送回复",
    form: {
      add: "添加批注",
      hint: "点击行号可以写批注（↑、↓ 键切换行）。",
      codeHint: "行内代码用 `反引号` 括起来，多行代码写在两行 ``` 之间。",
      onLine: "批注第 {line} 行",
      text: "批注内容",
      send: "发送批注",
    },
  },
};
