type Names = readonly string[];
type LabChange = Readonly<Record<"added" | "removed" | "files", Names>>;

/** A sentence about the names, or none if there are none. */
const about = (names: Names, say: (list: string) => string, comma = ", "): string[] =>
  names.length > 0 ? [say(names.join(comma))] : [];

export const en = {
  title: "The course has changed",
  named: (title: string, section: string) => (section ? `${title} (${section})` : title),
  gone: "It is no longer in the course. Existing scores stay, and unfinished work that becomes due from now on counts only when the class is archived, so remove it or excuse it by then.",
  lab: ({ added, removed, files }: LabChange) =>
    [
      ...about(added, (list) => `New stages: ${list}.`),
      ...about(removed, (list) => `Removed stages, which now only a full pass earns: ${list}.`),
      ...about(
        [...added, ...removed],
        () => "Scores use the earlier stages until an instructor adopts the change.",
      ),
      ...about(
        files,
        (list) => `The lab no longer has ${list}. Students can still copy what they wrote in it.`,
      ),
    ].join(" "),
  pool: (ids: Names, cannotStart: boolean) =>
    `The course no longer has ${ids.join(", ")}. ${
      cannotStart
        ? "Students cannot start until you restore that, edit the pool or drop the task."
        : "Students get the remaining entries of the pool."
    }`,
  changedQuestions: (n: number) =>
    `${n} ${n === 1 ? "question has" : "questions have"} changed in the course`,
  question: {
    key: (name: string) =>
      `The key of ${name} has changed. Students who have already drawn it are scored by the old key until an instructor repairs it.`,
    "key-and-prompt": (name: string) =>
      `The key and the wording of ${name} have changed since students drew it. Use the new key only if it also answers the old wording.`,
    text: (name: string) =>
      `The question ${name} was edited. Students who have already drawn it keep its old wording and key.`,
    public: (name: string) =>
      `The question ${name} is no longer hidden, so readers of the course can see its answer. It is now drawn last. Hide it again, or give full credit.`,
  },
  tickedKey:
    " The options that were ticked as right do not cover the new wording. Check it with Repair, under “Results by question”.",
  mission: (id: string, n: number) =>
    `The mission ${id} has changed. ${n} ${n === 1 ? "student has" : "students have"} an unfinished attempt, and may have to start over.`,
  tests: (n: number) =>
    `The tests or the grader have changed since ${n} ${n === 1 ? "submission was" : "submissions were"} graded.`,
  regrade:
    "These labs’ tests or their grader have changed since work was graded. Scores stay until you re-grade:",
  keep: "Keep old stages",
  keepText: "No score changes. This warning returns if the lab’s stages or files change again.",
  adopt: "Adopt",
  adoptText:
    "The assignment will use the lab’s current stages and files. If that changes scores, you see them first. After renaming a stage, re-grade before you adopt.",
};

export const zh: typeof en = {
  title: "课程内容有变动",
  named: (title, section) => (section ? `${title}（${section}）` : title),
  gone: "课程中已没有这项内容。已有成绩保持不变；此后才到期的未完成作业要到班级归档时才计入总分，请在那之前移除或设为免做。",
  lab: ({ added, removed, files }) =>
    [
      ...about(added, (list) => `新增阶段：${list}。`, "、"),
      ...about(removed, (list) => `已删除的阶段（今后须通过整个实验才能得分）：${list}。`, "、"),
      ...about([...added, ...removed], () => "教师采用新版之前，成绩仍按原来的阶段计算。"),
      ...about(files, (list) => `实验中已没有 ${list}，学生仍可从中复制自己的代码。`, "、"),
    ].join(""),
  pool: (ids, cannotStart) =>
    `课程中已没有 ${ids.join("、")}。${
      cannotStart
        ? "学生无法开始作答，请恢复该内容、修改题库或作废这道题。"
        : "学生会从题库的其余题目中抽题。"
    }`,
  changedQuestions: (n) => `课程中有 ${n} 道题已修改`,
  question: {
    key: (name) => `${name} 的答案已修改。教师更正之前，已经抽到这道题的学生仍按原答案计分。`,
    "key-and-prompt": (name) =>
      `学生抽到 ${name} 之后，它的题面和答案都改过。请确认新答案也适用于原来的题面，再重新判分。`,
    text: (name) => `${name} 的题面已修改。已经抽到这道题的学生仍使用原来的题面和答案。`,
    public: (name) =>
      `${name} 不再是隐藏的题目，课程的读者都能看到答案。抽题时会尽量避开它。请重新隐藏它，或统一给满分。`,
  },
  tickedKey: "之前勾选的答案不适用于改动后的文字，请在“各题结果”里点击“更正”核对。",
  mission: (id, n) => `任务 ${id} 已修改。${n} 名学生尚未做完，可能需要从头再来。`,
  tests: (n) => `有 ${n} 份提交是按旧版测试或评分器评分的。`,
  regrade: "以下实验的测试或评分器在评分之后有过改动。重新评分之前，成绩保持不变：",
  keep: "保留原有阶段",
  keepText: "成绩保持不变。实验的阶段或文件再有变动时，会重新提醒。",
  adopt: "采用新版",
  adoptText:
    "这项作业将改用实验当前的阶段和文件。如果成绩会因此改变，会先列出来供你确认。阶段改过名的，请先重新评分再采用。",
};
