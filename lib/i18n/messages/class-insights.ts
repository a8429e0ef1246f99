export const en = {
  help: {
    overdue: "Overdue work",
    missing: (titles: readonly string[]) => `Never submitted: ${titles.join("; ")}`,
    unfinished: (n: number) => `${n} submitted, but not passed`,
    more: (n: number) => `and ${n} more`,
    test: "Test",
    show: "Show",
    tests: "Tests that block students",
    blocked: (n: number) => `${n} blocked`,
    now: "Blocked now",
    ever: "Blocked so far",
    median: "Median time",
    noFailures: "No test of these stages has blocked a student yet.",
    mistakes: "Common mistakes",
    mistakesText:
      "Each lab comes with deliberately wrong solutions. These fail the same way as your students’ code, so the cause is probably the same.",
    noMistakes: "No submission fails the same way as a known mistake.",
    pending: (n: number) => `Running the known wrong solutions for comparison: ${n} left.`,
    students: (n: number) => `${n} ${n === 1 ? "student" : "students"}`,
    oneOf: "One of these, which the tests cannot tell apart:",
    fixed: " (resolved)",
    likely: "Likely mistake",
  },
  similarity: {
    title: "Similarity",
    hint: "A hint, not a verdict",
    hintText:
      "Short solutions to the same task often look alike. Read the code and talk to the students before you draw a conclusion. Names, layout, and code from the starter or the hints are ignored.",
    sharedFiles: (paths: readonly string[]) =>
      `However, the starter does not mark the stages in ${paths.join(", ")}, so all code there is compared. A match or a ≈ flag may come from another stage.`,
    summary: (compared: number, pairs: number) =>
      `Submissions compared: ${compared}. Similar pairs: ${pairs}.`,
    tooShort: (n: number) =>
      `${n} ${n === 1 ? "submission" : "submissions"} cannot be compared. Apart from the starter and code that resembles the hints, there is too little code for these stages to tell a copy from an honest solution. You can still read it:`,
    compareWholeLab: "Compare all stages of the lab in these submissions",
    ownStages: "Only the code of this assignment’s stages is compared.",
    wholeLab: "This compares all stages of the lab, so a match may come from another assignment.",
    brokenTexts:
      "These submissions cannot be compared until an error in the lab's task or hints is repaired. The server's log names it.",
    top: (n: number) => `The closest ${n} are shown.`,
    shared: "Shared code",
    compare: "Compare",
    reference: "Close to the reference solution",
    referenceText:
      "These resemble the reference solution, and therefore each other, so they are not listed as pairs.",
    marked:
      "Marked lines appear in both submissions, and do not come from the starter or the hints.",
  },
  regrade: {
    title: "Re-grade",
    text: "Runs all earlier submissions against the current version of the lab. Each student gets the best that any attempt earns, at that attempt’s time. No score falls unless you choose that afterwards, and other classes are not affected.",
    replace: "Let the new results lower scores",
    replaceText:
      "Some submissions do worse under the current tests. If you have repaired a weak test, you can count only the new results in this class. You see the changed scores first, and students keep their own pass on the site.",
    restore: "Count the earlier results again",
    withoutCode: (names: readonly string[]) =>
      `Code from a deleted account cannot be graded again, so its score stays unless you override it: ${names.join(", ")}.`,
    current: "Every submission was graded with the current version of the lab.",
    start: (n: number) => `Re-grade ${n} ${n === 1 ? "submission" : "submissions"}`,
    pending: (n: number) => `Grading: ${n} left.`,
    before: "Earlier version",
    after: "Current version",
    changes: {
      outdated: "Not re-graded",
      waiting: "Waiting",
      same: "Same result",
      lowered: "Worse, and the new result counts",
      gained: "Now passes",
      improved: "Passes another stage",
      kept: "Now fails; pass kept",
    },
  },
};

export const zh: typeof en = {
  help: {
    overdue: "逾期未完成",
    missing: (titles) => `从未提交：${titles.join("；")}`,
    unfinished: (n) => `${n} 项提交过但未通过`,
    more: (n) => `另有 ${n} 项`,
    test: "测试",
    show: "查看",
    tests: "哪些测试拦住了学生",
    blocked: (n) => `${n} 人受阻`,
    now: "当前人数",
    ever: "累计人数",
    median: "用时中位数",
    noFailures: "这些阶段的测试还没有拦住过学生。",
    mistakes: "常见错误",
    mistakesText:
      "每个实验都附带一批故意写错的解法。这些解法与学生代码的失败表现一致，原因很可能相同。",
    noMistakes: "没有提交与已知错误的表现一致。",
    pending: (n) => `正在运行用于比对的错误解法，还剩 ${n} 个。`,
    students: (n) => `${n} 人`,
    oneOf: "以下错误之一（测试无法区分）：",
    fixed: "（已解决）",
    likely: "可能的错误",
  },
  similarity: {
    title: "查重",
    hint: "仅供参考，不能作为结论",
    hintText:
      "同一道题的简短解法本来就容易相似。下结论之前，请先读代码，再和学生谈一谈。命名、排版、初始代码和提示中的代码都不计入。",
    sharedFiles: (paths) =>
      `不过，初始代码没有在 ${paths.join("、")} 中标明阶段，所以其中的代码全部参与比较。相似之处或 ≈ 标记可能来自其他阶段。`,
    summary: (compared, pairs) => `共比较 ${compared} 份提交，发现 ${pairs} 对相似。`,
    tooShort: (n) =>
      `有 ${n} 份提交无法比较：除去初始代码和与提示相近的代码，这些阶段剩下的代码太少，分不清是抄袭还是独立完成。你仍然可以自己查看：`,
    compareWholeLab: "比较这些提交里整个实验的所有阶段",
    ownStages: "这里只比较本次作业各阶段的代码。",
    wholeLab: "这里比较的是整个实验的所有阶段，相似之处可能来自其他作业。",
    brokenTexts: "这个实验的任务说明或提示有错误（详见服务器日志），修好之前无法比较以下提交。",
    top: (n) => `仅显示最相似的 ${n} 对。`,
    shared: "重合度",
    compare: "对比",
    reference: "与参考实现接近",
    referenceText: "这些提交都与参考实现相似，彼此自然也相似，所以单独列出，不参与两两比较。",
    marked: "标出的行在两份提交中都有，且不是来自初始代码或提示。",
  },
  regrade: {
    title: "重新评分",
    text: "用实验的当前版本重新评测以前的全部提交。每名学生取各次提交中的最好成绩，按原提交时间计算。除非你随后另作选择，否则成绩不会降低。其他班级不受影响。",
    replace: "按新结果降低成绩",
    replaceText:
      "有些提交在当前测试下结果变差了。如果你修补了不严密的测试，可以让本班只认新结果。确认前会先列出变动的成绩，学生在本站的个人通过记录不受影响。",
    restore: "恢复原来的成绩",
    withoutCode: (names) =>
      `已删除账号的代码无法重评，除非你手动改分，否则成绩保持不变：${names.join("、")}。`,
    current: "所有提交都是按实验的当前版本评分的。",
    start: (n) => `重评 ${n} 份提交`,
    pending: (n) => `正在评分，还剩 ${n} 份。`,
    before: "旧版本",
    after: "当前版本",
    changes: {
      outdated: "尚未重评",
      waiting: "排队中",
      same: "结果不变",
      lowered: "结果变差，以新结果为准",
      gained: "改判为通过",
      improved: "有新通过的阶段",
      kept: "新版未通过，保留原成绩",
    },
  },
};
