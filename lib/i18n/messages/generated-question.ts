/** A question that is generated from a seed. Its other words are those of a lesson's quiz. */
export const en = {
  loading: "Preparing the question…",
  notLoaded: "This question could not be loaded",
  notLoadedAdvice: "Check your connection and try again.",
  withheld:
    "It runs on a lab’s reference solution, which opens when you pass that lab or your instructor releases it.",
  notGenerated: "This question could not be generated",
  notGeneratedAdvice: "This is a mistake in the course. If you report it, include these details:",
  again: "Try again",
};

export const zh: typeof en = {
  loading: "正在出题…",
  notLoaded: "这道题没能加载",
  notLoadedAdvice: "请检查网络后重试。",
  withheld: "这道题要运行某个实验的参考实现。通过该实验或老师公布答案后，才能使用它。",
  notGenerated: "这道题没能生成",
  notGeneratedAdvice: "这是课程本身的问题。反馈时请附上以下信息：",
  again: "重试",
};
