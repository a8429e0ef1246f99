/** A student's goal in a lab, and what a grade means for it. Pages and the terminal share these texts. */
import * as tracks from "./tracks";

type Numbers = readonly number[];

function startSentence(numbers: Numbers): string {
  return tracks.en.stages(numbers).replace(/^s/, "S");
}

const pickVerb = (numbers: Numbers, one: string, several: string): string =>
  numbers.length === 1 ? one : several;

export const en = {
  name: startSentence,
  wholeLab: "Verified pass",
  verified: (numbers: Numbers) => `${startSentence(numbers)} verified`,
  withPoints: (title: string, score: number, maximum: number) =>
    `${title}, ${score} of ${maximum} ${maximum === 1 ? "point" : "points"}`,
  failed: "Submission didn’t pass",
  left: (numbers: Numbers) =>
    `${startSentence(numbers)} ${pickVerb(numbers, "is", "are")} still to do.`,
  leftOf: {
    assignment: (numbers: Numbers) => `Your assignment still needs ${tracks.en.stages(numbers)}.`,
    track: (numbers: Numbers) => `Your track still needs ${tracks.en.stages(numbers)}.`,
  },
  leftInList: (numbers: Numbers) => `${tracks.en.stages(numbers)} not passed`,
  sentence: (text: string) => `${text}.`,
  failing: (numbers: Numbers) => `${startSentence(numbers)} didn’t pass on the server.`,
  stillCounts: "Your earlier result still counts.",
  lost: (numbers: Numbers) =>
    `${startSentence(numbers)} failed a re-grade with new tests, so your earlier pass no longer counts in this class.`,
  passing: (numbers: Numbers) => `${startSentence(numbers)} ${pickVerb(numbers, "passes", "pass")}`,
  notSubmitted: (numbers: Numbers) =>
    `${startSentence(numbers)} ${pickVerb(numbers, "is", "are")} complete, but not submitted`,
  unsubmitted: "Complete, but not submitted",
  labNotSubmitted: "The lab is complete, but not submitted",
  submitLab: "Submit your work",
  needsSubmission: "Only submitted work earns points.",
  submit: (numbers: Numbers) => `Submit ${tracks.en.stages(numbers)}`,
  needsClosed: (due: Numbers, closed: Numbers) =>
    `${startSentence(due)} ${pickVerb(due, "builds", "build")} on the code of ${tracks.en.stages(closed)}. Finish that first, although it earns no more points.`,
  weekDone: "This week’s work is done.",
  assignmentDone: "This assignment is done.",
  toClass: "Back to your class",
  marks: { assignment: "assigned", track: "on your track", path: "your current step", lab: "" },
  optional: "optional",
  otherStages: "Other stages",
};

export const zh: typeof en = {
  name: tracks.zh.stages,
  wholeLab: "已验证通过",
  verified: (numbers) => `${tracks.zh.stages(numbers)} 已验证通过`,
  withPoints: (title, score, maximum) => `${title}，得 ${score} 分（满分 ${maximum}）`,
  failed: "提交未通过",
  left: (numbers) => `还剩${tracks.zh.stages(numbers)}。`,
  leftOf: {
    assignment: (numbers) => `作业还剩${tracks.zh.stages(numbers)}。`,
    track: (numbers) => `你的路线还剩${tracks.zh.stages(numbers)}。`,
  },
  leftInList: (numbers) => `${tracks.zh.stages(numbers)} 未通过`,
  sentence: (text) => `${text}。`,
  failing: (numbers) => `${tracks.zh.stages(numbers)} 没有通过服务器评测。`,
  stillCounts: "之前的成绩仍然有效。",
  lost: (numbers) =>
    `老师用新的测试重新评分后，${tracks.zh.stages(numbers)} 没有通过，之前的通过记录不再计入本班成绩。`,
  passing: (numbers) => `${tracks.zh.stages(numbers)} 已通过`,
  notSubmitted: (numbers) => `${tracks.zh.stages(numbers)} 已完成，还没有提交`,
  unsubmitted: "已完成，还没有提交",
  labNotSubmitted: "实验已完成，还没有提交",
  submitLab: "提交作业",
  needsSubmission: "提交之后才会计分。",
  submit: (numbers) => `提交${tracks.zh.stages(numbers)}`,
  needsClosed: (due, closed) =>
    `${tracks.zh.stages(due)} 要用到${tracks.zh.stages(closed)} 的代码。这部分虽然不再计分，仍需先完成。`,
  weekDone: "本周的作业已全部完成。",
  assignmentDone: "这项作业已完成。",
  toClass: "返回班级",
  marks: { assignment: "作业要求", track: "在你的路线上", path: "当前这一步", lab: "" },
  optional: "选做",
  otherStages: "其余阶段",
};
