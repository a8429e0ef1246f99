/** A problem set uses an exam's page, with these words replaced. */
import { createContext, useContext } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { count, examWords } from "./words";

const en = {
  ...examWords.en,
  loading: "Loading the problem set…",
  facts: (questions: number, points: number) =>
    `${count(questions, "question")} · ${count(points, "point")}`,
  notOpen: "This problem set has not opened yet. You can start it on this page when it does.",
  trial: "This is a trial. It works like a student’s problem set, but earns no score.",
  start: "Start",
  notStarted: "The problem set could not be opened. Check your connection and try again.",
  missed:
    "This problem set closed before you started it. If you need an extension, ask your instructor.",
  tasks: "Questions",
  task: (number: number) => `Question ${number}`,
  progress: { ...examWords.en.progress, untouched: "No answer", done: "Answered" },
  worth: (points: number, more: string) => `${count(points, "point")}. ${more}`,
  choose: (options: number) => `Choose one of the ${options} answers.`,
  chooseSeveral: (options: number) =>
    `Of the ${options} answers, choose all that are right, and no others.`,
  type: "Type a number.",
  allTasks: (done: number, all: number) => `All questions · ${done} of ${all} answered`,
  previous: "Previous question",
  next: "Next question",
  handIn: "Hand in",
  handInTitle: "Hand in your answers?",
  allDone: "You have answered every question. After you hand in, you cannot change anything.",
  someLeft: (questions: number) =>
    `${count(questions, "question")} ${questions === 1 ? "is" : "are"} not finished. After you hand in, you cannot change anything.`,
  notHandedIn:
    "Nothing was handed in, because the server does not have all of your answers yet. Nothing is lost. Try again when you are online.",
  handedIn: "You have handed in your answers.",
  timeUp: "This problem set has closed.",
  resultsLater: {
    ...examWords.en.resultsLater,
    "after-close":
      "The answers and explanations appear here once it has closed for everyone. Your score is on the class’s page.",
    "after-make-ups":
      "The answers and explanations appear here once everyone has done it or is excused. Your score is on the class’s page.",
    withheld: "Your instructor has not released the answers. Your score is on the class’s page.",
  },
  changed: {
    ...examWords.en.changed,
    set: "Your instructor has set this question’s score.",
    "full-credit": "Your instructor has given full credit to everyone who had this question.",
  },
  dropped: "Your instructor has dropped this question. It counts for nobody.",
  states: { ...examWords.en.states, unanswered: "You did not answer this question." },
  sitAgain: "Try it again",

  due: (time: string) => `Due ${time}`,
  noClock: "There is no time limit. You can leave, and continue on any device.",
  noHandIn:
    "Your answers are saved as you go, and you can change them until the due date. They then count without handing in.",
  checks: (tries: number) =>
    `You have ${tries} tries for each question. Checking an answer uses one, and tells you whether it is right. Your last try is the answer that stays saved.`,
  lateRule: (time: string, percent: number) =>
    `Until ${time}, you can still answer the questions that you have left open${percent > 0 ? `, for ${percent}% less for each day late` : ""}.`,
  lateNote: " Late answers count once you hand them in, or at that time.",
  allAnswered: "You have answered every question. There is nothing to hand in.",
  check: "Check answer",
  notChecked: "The answer was not checked, because the server cannot be reached. Try again.",
  right: "Right.",
  wrong: "This answer is wrong.",
  locked: "This answer was handed in at the due date.",
  tryOf: (number: number, tries: number) => `Try ${number} of ${tries}. Checking uses it up.`,
  lastTry: "This is your last try. It cannot be checked, and you can change it until it is scored.",
  penalty: (percent: number) => `This answer was late, which cost ${percent}% of its points.`,
  showAnswers: "Show the answers",
  showAnswersNote:
    "You have left questions open. Once you have seen the answers, you cannot get an extension.",
};

const zh: typeof en = {
  ...examWords.zh,
  loading: "正在加载习题…",
  facts: (questions, points) => `${questions} 道题 · ${points} 分`,
  notOpen: "这份习题还没有开放。时间一到，就可以在本页开始作答。",
  trial: "这是试做，流程与学生的相同，但不计成绩。",
  start: "开始作答",
  notStarted: "没能打开习题，请检查网络后重试。",
  missed: "这份习题已经关闭，你没有作答。如需延期，请联系老师。",
  progress: { ...examWords.zh.progress, done: "已作答" },
  choose: (options) => `请从 ${options} 个选项中选择一个。`,
  chooseSeveral: (options) => `请从 ${options} 个选项中选出所有正确答案，多选、少选均不得分。`,
  type: "请输入一个数。",
  allTasks: (done, all) => `全部题目 · 已答 ${done}/${all}`,
  handIn: "提交",
  handInTitle: "确定提交吗？",
  allDone: "所有题目都已作答。提交后不能再修改。",
  someLeft: (questions) => `还有 ${questions} 道题没有完成。提交后不能再修改。`,
  handInNow: "确认提交",
  notHandedIn: "服务器还没有收到你的全部答案，所以没能提交。答案没有丢失，请联网后重试。",
  handedIn: "你已提交答案。",
  timeUp: "这份习题已经关闭。",
  resultsLater: {
    "after-close": "对所有人都关闭后，答案和解析会显示在这里。得分可以在班级页面查看。",
    "after-make-ups": "所有人都已作答或免做后，答案和解析会显示在这里。得分可以在班级页面查看。",
    withheld: "老师没有公布答案。得分可以在班级页面查看。",
  },
  sitAgain: "再试做一次",

  due: (time) => `截止：${time}`,
  noClock: "不限时。可以随时离开，换一台设备也能继续。",
  noHandIn: "答案会随时保存，截止前可以修改。到了截止时间自动计分，无须提交。",
  checks: (tries) =>
    `每题可作答 ${tries} 次。检查一个答案会用掉一次，并告诉你对错。最终保存的答案算作最后一次。`,
  lateRule: (time, percent) =>
    `${time} 之前，仍可以补答未完成的题目${percent > 0 ? `，每迟一天扣 ${percent}%` : ""}。`,
  lateNote: "补答的题目在你提交后计分，到时未提交也会自动计分。",
  allAnswered: "所有题目都已作答，无须提交。",
  check: "检查答案",
  notChecked: "连不上服务器，没能检查答案。请重试。",
  right: "回答正确。",
  wrong: "这个答案不对。",
  locked: "这个答案已在截止时自动提交。",
  tryOf: (number, tries) => `第 ${number} 次作答，共 ${tries} 次。检查会用掉这一次。`,
  lastTry: "这是最后一次作答，不能再检查，计分前仍可以修改。",
  penalty: (percent) => `本题是迟交的，扣了 ${percent}% 的分数。`,
  showAnswers: "查看答案",
  showAnswersNote: "你还有题目没有作答。看过答案后，就不能再获得延期。",
};

export const problemSetWords: Readonly<Record<Locale, typeof en>> = { en, zh };

/** Tells the parts of an exam's page that they show a problem set. */
export const IsProblemSet = createContext(false);

export function useExamWords(locale: Locale): typeof examWords.en {
  return (useContext(IsProblemSet) ? problemSetWords : examWords)[locale];
}
