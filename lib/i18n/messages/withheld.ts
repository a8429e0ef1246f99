/** Tells a student why something is withheld, and what will open it. */
import * as tracks from "./tracks";

export const en = {
  lab: {
    never: "This site does not show reference solutions. The hints are still available.",
    afterPass: "The reference solution opens when you submit work that passes the whole lab.",
    ownClass:
      "Your class has assigned this lab. The solution of an assignment opens when you submit work that passes it, or when your instructor releases it.",
    otherClass:
      "A class is working on this lab. Its reference solution opens when you submit work that passes the whole lab, or when that class’s instructor releases it.",
  },
  hiddenTests: {
    never: "This lab’s hidden tests are not open to students.",
    afterPass: "The hidden tests open when you submit work that passes the whole lab.",
    ownClass:
      "Your class has assigned this lab, so its hidden tests are withheld until you pass it, or your instructor releases its solution.",
    otherClass:
      "A class is working on this lab, so its hidden tests are withheld until you pass the whole lab, or that class’s instructor releases its solution.",
  },
  mission: {
    never: "This site does not show the solutions of missions.",
    afterPass: "The solution opens once the server has verified that you completed this mission.",
    ownClass:
      "Your class has assigned this mission. Its solution and debrief open when you complete it from your class’s page, or when your instructor releases them.",
    otherClass:
      "A class is working on this mission. Its solution and debrief open once the server has verified that you completed it, or when that class’s instructor releases them.",
  },
  author:
    "This lab’s reference solution opens when you submit work that passes the whole lab, or when your instructor releases it.",
  signIn: (text: string) => `${text} You have to sign in first.`,
  otherStages:
    "Some files are left out, because they show stages that you have not passed as an assignment. They open when you pass the whole lab, or when your instructor releases those stages.",
  sharedFiles:
    "The stages that are open to you share their files with later stages. The solution opens when you pass those too, or when your instructor releases them.",
  missionsInExam:
    "A class is holding an exam. The hints, solutions and debriefs of all missions are withheld until it has ended for everyone.",
  questionsInExam:
    "A class is holding an exam, so generated questions are withheld until it has ended.",
  examAhead:
    "This mission is a class’s exam. Its hints, solution and debrief are withheld until the exam has ended for everyone.",
  sitting:
    "You are taking an exam. Other missions and the practice exam open again when you have handed it in or your time is up.",
  sittingHelp:
    "You are taking an exam. Questions, replies and notes open again when you have handed it in or your time is up.",
  sittingMission:
    "You are taking an exam on this mission. Its hints and solution are withheld until you have finished.",
  mark: "Needs a withheld solution",
  exercise: (stages: readonly number[]) =>
    `That solution is withheld. To start now, submit work that passes ${tracks.en.stages(stages)} of the lab.`,
};

export const zh: typeof en = {
  lab: {
    never: "本站不提供参考实现。你仍然可以查看提示。",
    afterPass: "提交并通过整个实验后，就能查看参考实现。",
    ownClass:
      "你的班级布置了这个实验。提交并通过作业后，或者老师公布答案后，就能查看这项作业的参考实现。",
    otherClass:
      "有班级正在做这个实验。提交并通过整个实验后，或者该班老师公布答案后，就能查看参考实现。",
  },
  hiddenTests: {
    never: "这个实验的隐藏测试不对学生开放。",
    afterPass: "提交并通过整个实验后，就能查看隐藏测试。",
    ownClass: "你的班级布置了这个实验。通过实验后，或者老师公布答案后，才能查看隐藏测试。",
    otherClass: "有班级正在做这个实验。通过整个实验后，或者该班老师公布答案后，才能查看隐藏测试。",
  },
  mission: {
    never: "本站不提供任务的解法。",
    afterPass: "完成这个任务并通过服务器验证后，才能查看解法。",
    ownClass:
      "你的班级布置了这个任务。从班级页面进入并完成它后，或者老师公布答案后，就能查看解法和复盘。",
    otherClass:
      "有班级正在做这个任务。完成任务并通过服务器验证后，或者该班老师公布答案后，就能查看解法和复盘。",
  },
  author: "提交并通过整个实验后，或者老师公布答案后，就能查看这个实验的参考实现。",
  signIn: (text) => `${text}请先登录。`,
  otherStages:
    "部分文件没有显示，因为其中有些阶段不属于你已通过的作业。通过整个实验后，或者老师公布这些阶段的答案后，就能查看。",
  sharedFiles:
    "已对你开放的阶段与后面的阶段写在同一个文件里。通过后面的阶段，或者老师公布它们的答案后，就能查看。",
  missionsInExam: "有班级正在考试。所有人的考试都结束后，才能查看各个任务的提示、解法和复盘。",
  questionsInExam: "有班级正在考试，考试结束后才能练习自动生成的题目。",
  examAhead: "这个任务是某个班级的考试。所有人的考试都结束后，才能查看提示、解法和复盘。",
  sitting: "你正在参加考试。交卷或考试时间结束后，才能打开其他任务和模拟考试。",
  sittingHelp: "你正在参加考试。交卷或时间结束后，才能提问、查看回复和教师提示。",
  sittingMission: "你正在参加以这个任务为题的考试，考完后才能查看它的提示和解法。",
  mark: "所需参考实现暂未公开",
  exercise: (stages) =>
    `这份参考实现暂未公开。想现在开始，请先提交实验：${tracks.zh.stages(stages)} 通过服务器验证后，练习就会开放。`,
};
