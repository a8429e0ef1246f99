/** The staff's pages for a problem set. They are an exam's pages, with these words replaced. */
import type { Locale } from "../locales";
import { counted } from "./class-exam-setup";
import * as exams from "./class-exams";

export const en = {
  ...exams.en,
  title: "Problem set",
  task: (n: number) => `Question ${n}`,
  taskRange: (first: number, last: number) =>
    first === last ? `Question ${first}` : `Questions ${first}–${last}`,
  size: (questions: number, points: number) =>
    `${counted(questions, "question")}, ${counted(points, "point")}`,
  removeText:
    "The problem set is deleted for every section that has it, with its overrides, excuses and extensions, and all answers. This cannot be undone.",
  trial: "Try it as a student",
  terms: {
    tries: "Tries for each question",
    triesHint:
      "With one try, students learn nothing before the due date. Each further try lets them check an answer, and see only whether it is right.",
    triesFact: (n: number) => (n === 1 ? "1 try" : `${n} tries for each question`),
    late: "Late answers",
    lateDays: "Days for late answers",
    describeLate: ({ lateDays, latePenalty }: Record<"lateDays" | "latePenalty", number>) =>
      lateDays === 0
        ? "No late answers"
        : `Late answers for ${counted(lateDays, "day")}, ${latePenalty}% off for each day`,
    release: (lateDays: number) =>
      `The answers and explanations appear ${lateDays === 0 ? "after" : `${counted(lateDays, "day")} after`} the last due date, counting all sections and extensions.`,
    lateUntil: (time: string) => `Late answers until ${time}`,
    askQuizzes: "Also ask the lessons’ public quiz questions, whose answers students can look up",
    hiddenPool: (n: number) =>
      `No lesson shows ${counted(n, "selected question")}. Students get ${n === 1 ? "its answer" : "their answers"} when this problem set has closed.`,
  },
  setup: {
    ...exams.en.setup,
    title: "Assign a problem set",
    editTitle: "Edit the problem set",
    submit: "Assign the problem set",
    nameHint: "It names the column in the gradebook.",
    closes: "Due",
    closesHint: "There is no clock. Without an opening time, students can start right away.",
    bySection: "Give each section its own dates",
    modules: "Lessons",
    editedHint: "This selection changes the questions only when you replace them below.",
    tasks: "Questions",
    empty: "Select lessons to ask their questions, or add single questions below.",
    nothingToPropose:
      "These lessons have only public quiz questions, or questions that this class’s other work or another class’s exam asks. You can still add them below.",
    noSources: "This course has no questions yet. Add a quiz to a lesson first.",
    locked:
      "The questions can no longer change, because a student has started (removed students count too). You can still drop or repair one.",
    pool: (count: number, size: number) => {
      if (size === 0) return "Choose what to ask";
      if (count === size) return `Ask ${counted(size, "question")}`;
      return `Draw ${count} of ${counted(size, "question")} for each student`;
    },
    released: "other work asks it too",
    releasedPool: (n: number) =>
      `Other work asks or has asked ${counted(n, "selected question")} too, so one can give away the answers of the other. The list of questions marks each.`,
    examOnly: "no lesson shows it",
    quizPool: (n: number) =>
      `${counted(n, "selected question")} ${n === 1 ? "is" : "are"} public in a lesson’s quiz, where students can read the answer before the due date.`,
    preview: {
      ...exams.en.setup.preview,
      fixed:
        "Students see neither the answer nor the explanations until the problem set has closed.",
    },
    removeAll: "Remove all questions",
    propose: "Replace with the selected lessons’ questions",
  },
  gaps: {
    ...exams.en.gaps,
    noSitting: (n: number, names: string) =>
      `${counted(n, "student")} cannot do this problem set, because it has no due date for their section or they are in none. It is left out of their total: ${names}.`,
  },
  solutions: {
    ...exams.en.solutions,
    label: "Answers and explanations",
    hidden: {
      ...exams.en.solutions.hidden,
      "after-make-ups": "Hidden until it has closed, and everyone has started it or is excused.",
      "after-close": "Hidden until it has closed for everyone, with all extensions and late days.",
    },
    shown: "Released. Students who have started can see them.",
    notYet: "They can be released once it has closed for everyone.",
    releaseText:
      "Students who have started will see their questions with the right answers, and can pass them on.",
    waiting: (names: string) =>
      `These students have not started, and may want an extension: ${names}.`,
    shared: (titles: readonly string[]) =>
      `This work is not over, and can ask some of the same questions: ${titles.join(", ")}.`,
  },
  taskScore: {
    ...exams.en.taskScore,
    text: "The score replaces the one that the student’s answer earns.",
    adjusted:
      "This student has an override or an excuse for the whole problem set. A question’s score counts only after you undo that.",
  },
  students: {
    ...exams.en.students,
    none: "No students have this problem set yet.",
    attendance: { ...exams.en.students.attendance, finished: "Closed" },
    answered: (n: number, all: number) => `${n} of ${all} answered`,
  },
  tasks: {
    ...exams.en.tasks,
    fullMarks: "Correct",
    task: "Question",
    dropText: (maximum: number) =>
      `The question no longer counts for anyone, and the maximum becomes ${counted(maximum, "point")}. The answers are kept, and you can restore it.`,
    overrides:
      "Overrides of the whole problem set keep their points, up to the new maximum. Check these afterward, or undo them and set single questions’ scores instead:",
    restoreText: "The question counts for everyone again.",
  },
  results: {
    ...exams.en.results,
    entry: "Question",
    fullMarksOf: (n: number, graded: number) => `${n} of ${graded} answered correctly`,
  },
};

export const zh: typeof en = {
  ...exams.zh,
  title: "习题",
  removeText: "所有分班的这份习题，连同改分、免做、延期记录和全部答案都会被删除，无法恢复。",
  trial: "以学生身份试做",
  terms: {
    tries: "每题作答次数",
    triesHint:
      "只有一次时，学生在截止前得不到任何反馈。每多一次，学生就能多检查一个答案，但只能看到对错。",
    triesFact: (n) => `每题可作答 ${n} 次`,
    late: "迟交",
    lateDays: "可迟交天数",
    describeLate: ({ lateDays, latePenalty }) =>
      lateDays === 0 ? "不接受迟交" : `可迟交 ${lateDays} 天，每天扣 ${latePenalty}%`,
    release: (lateDays) =>
      `答案和解析在最晚的截止时间（含各分班和延期）${lateDays === 0 ? "之后" : `再过 ${lateDays} 天后`}公布。`,
    lateUntil: (time) => `可迟交至 ${time}`,
    askQuizzes: "同时选入课文里公开的测验题（学生能查到答案）",
    hiddenPool: (n) => `所选题目中有 ${n} 道没有在课文中公开。习题关闭后，学生就能看到它们的答案。`,
  },
  setup: {
    ...exams.zh.setup,
    title: "布置习题",
    editTitle: "编辑习题",
    submit: "确认布置",
    name: "习题名称",
    nameHint: "也是成绩表中这一列的名称。",
    closes: "截止时间",
    closesHint: "习题不限时。不填开放时间，学生马上就能作答。",
    modules: "课文",
    editedHint: "修改所选课文不会改动现有的题目，只在重新选题时生效。",
    empty: "选择课文即可选入它的题目，也可以在下面逐题添加。",
    nothingToPropose:
      "这些课文的题目要么是公开的测验题，要么已经用在本班的其他作业或其他班级的考试中，仍可以在下面手动添加。",
    noSources: "这门课程还没有题目。请先给课文添加自测题。",
    locked: "已有学生（含已移除的学生）开始作答，题目不能再修改，但仍可以作废或更正某一题。",
    pool: (count, size) => {
      if (size === 0) return "选择题目";
      return count === size ? `共 ${size} 道题` : `从这 ${size} 道题中为每名学生抽 ${count} 道`;
    },
    released: "别处也用到了",
    releasedPool: (n) => `所选题目中有 ${n} 道在别处也用到了，答案可能互相泄露。题目列表里有标注。`,
    examOnly: "未在课文中公开",
    quizPool: (n) => `所选题目中有 ${n} 道是课文里公开的测验题，学生在截止前就能看到答案。`,
    preview: {
      ...exams.zh.setup.preview,
      fixed: "习题关闭之前，学生看不到答案和解析。",
      generated: "这是一道样题。每名学生的题目单独生成，作答时看不到答案和解析。",
    },
    propose: "按所选课文重新选题",
  },
  gaps: {
    ...exams.zh.gaps,
    noSitting: (n, names) =>
      `有 ${n} 名学生没有分班，或所在分班没有设置截止时间，收不到这份习题，他们的总分也不包含它：${names}。`,
  },
  solutions: {
    ...exams.zh.solutions,
    label: "答案和解析",
    hidden: {
      ...exams.zh.solutions.hidden,
      "after-make-ups": "习题关闭，且所有人都已作答或免做后，自动公布。",
      "after-close": "对所有人都关闭（含延期和迟交期）后自动公布。",
    },
    shown: "已公布，开始过作答的学生都能看到。",
    notYet: "对所有人都关闭后才能公布。",
    releaseText: "开始过作答的学生将看到自己的题目和正确答案，也可能转告他人。",
    waiting: (names) => `以下学生还没有作答，可能需要延期：${names}。`,
    shared: (titles) => `以下各项尚未结束，而且可能抽到同样的题目：${titles.join("、")}。`,
  },
  taskScore: {
    ...exams.zh.taskScore,
    text: "这个分数会取代学生在本题的作答得分。",
    adjusted: "这名学生的整份习题已改分或免做。撤销之后，单题的分数才会生效。",
  },
  students: {
    ...exams.zh.students,
    none: "还没有学生收到这份习题。",
    attendance: { ...exams.zh.students.attendance, finished: "已关闭", missed: "未交" },
    answered: (n, all) => `已答 ${n}/${all}`,
  },
  tasks: {
    ...exams.zh.tasks,
    fullMarks: "答对次数",
    dropText: (maximum) =>
      `这道题对所有人都不再计分，满分变为 ${maximum} 分。作答记录会保留，之后可以恢复。`,
    overrides:
      "对整份习题的改分会保留原来的分数，但不超过新的满分。请事后核对以下改分，或撤销后改为按题给分：",
  },
  results: { ...exams.zh.results, fullMarksOf: (n, graded) => `${graded} 人中 ${n} 人答对` },
};

/** The words for an exam or for a problem set. */
export function getExamWords(locale: Locale, { kind }: { kind: string }): typeof exams.en {
  return (kind === "problem-set" ? { en, zh } : exams)[locale];
}
