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
    changes: "Changes since the previous attempt",
    fromStarter: "Changes from the starter",
    unchanged: "No changes.",
    rewritten: "Too many changes to show.",
    comments: "Comments",
    unread: "Unread",
    deleteComment: "Delete",
    deleteText: "No one will see this comment anymore.",
    reply: "Reply",
    readers: {
      staff: "The student is notified on their home page.",
      student: "Ask a question or contest a score. Only you and the class’s staff can read it.",
    },
    sendReply: "Send reply",
    form: {
      add: "Add a comment",
      hint: "Or click a line number.",
      codeHint: "Put code in `backticks`, or between two lines of ```.",
      line: "Line",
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
    changes: "与上一次提交的差异",
    fromStarter: "与初始代码的差异",
    unchanged: "没有改动。",
    rewritten: "改动太多，无法逐行显示。",
    comments: "批注",
    unread: "未读",
    deleteComment: "删除",
    deleteText: "删除后，所有人都看不到这条批注。",
    reply: "回复",
    readers: {
      staff: "学生会在首页收到提醒。",
      student: "可以在这里提问或申请复核分数，只有你和本班的教师、助教能看到。",
    },
    sendReply: "发送回复",
    form: {
      add: "添加批注",
      hint: "也可以直接点击行号。",
      codeHint: "行内代码用 `反引号` 括起来，多行代码写在两行 ``` 之间。",
      line: "行号",
      text: "批注内容",
      send: "发送批注",
    },
  },
};
