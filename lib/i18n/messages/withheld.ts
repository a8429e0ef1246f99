/** Tells a student that a reference solution is withheld, and until when. */
import * as tracks from "./tracks";

const format = (locale: string, time: Date, timeZone: string): string =>
  time.toLocaleString(locale, { timeZone, dateStyle: "medium", timeStyle: "short" });

export const en = {
  time: (time: Date, zone: string) => `${format("en", time, zone)} (${zone})`,
  solution: (time: string) =>
    `Your class withholds this reference solution until ${time}, the lab’s last due date. The hints are still available.`,
  answer: (time: string) =>
    `Your instructor has withheld this mission’s solution and debrief until ${time}.`,
  mark: "Needs a withheld solution",
  files:
    "Some given files are hidden, because they are an earlier lab’s reference solution, which is not open to you. Your code still runs with them.",
  filesUnknown:
    "Some given files are hidden until the server confirms that you may read them. If this takes long, reload the page.",
  mission: (time: string) =>
    `Your class withholds it until ${time}. If this mission is due before then, tell your instructor.`,
  exercise: (time: string | undefined, stages: readonly number[]) =>
    `${time ? `Your class withholds that solution until ${time}` : "A class withholds that solution"}. To start now, submit work that passes ${tracks.en.stages(stages)} of the lab.`,
};

export const zh: typeof en = {
  time: (time, zone) => `${format("zh", time, zone)}（${zone}）`,
  solution: (time) =>
    `这个实验最晚在 ${time}截止，在此之前你的班级不公开参考实现。你仍然可以查看提示。`,
  answer: (time) => `老师设置了在 ${time}之后才能查看这个任务的解法和复盘。`,
  mark: "所需参考实现暂未公开",
  files:
    "部分已提供的文件是前面实验的参考实现，目前不对你公开，所以不显示。你的代码仍可正常调用它们。",
  filesUnknown: "部分已提供的文件要等服务器确认你有权查看后才会显示。如果等待太久，请刷新页面。",
  mission: (time) => `你的班级在 ${time}之前不公开它。如果本任务的截止时间更早，请告诉老师。`,
  exercise: (time, stages) =>
    `${time ? `你的班级在 ${time}之前不公开参考实现` : "有班级暂不公开参考实现"}。想现在开始，请先提交实验：${tracks.zh.stages(stages)} 通过服务器验证后，练习就会开放。`,
};
