const pluralize = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);

/** The page that sums up a reader's work on a track. */
export const en = {
  title: (track: string) => `Your summary: ${track}`,
  finished: "You have finished this track.",
  unfinished: "You have not finished this track yet. This is your work so far.",
  notBegun: "You have not done any step of this track yet. Your work will appear here.",
  totals: {
    stages: (count: number) => `${pluralize(count, "stage")} passed`,
    missions: (count: number) => `${pluralize(count, "mission")} solved`,
    exercises: (count: number) => `${pluralize(count, "bug hunt")} solved`,
    lessons: (count: number) => `${pluralize(count, "lesson")} read`,
  },
  built: "What you built",
  stages: (done: number, all: number) =>
    `${done} of ${all} ${pluralize(all, "stage")} on this track passed`,
  solved: "What you solved",
  left: "What is left",
  added: "New on this track",
  ending: "The track’s ending",
  otherLabs: {
    title: "Make the other parts your own",
    lead: "These labs are optional. In the finale, their reference solutions run beside your code until you write your own.",
    minutes: (minutes: number) => `${minutes} min until the part is yours`,
  },
  next: "Your next track",
  start: (track: string) => `Start “${track}”`,
  noneLeft: "The course has no further track to suggest.",
  allTracks: "See all tracks",
  wholeCourse: "Continue with the whole course",
  needsScript: "Your progress is kept in the browser, so this page needs JavaScript.",
};

export const zh: typeof en = {
  title: (track) => `学习总结：${track}`,
  finished: "这条路线你已经学完了。",
  unfinished: "这条路线你还没有学完，下面是目前的成果。",
  notBegun: "你还没有完成这条路线上的任何一步。完成之后，成果会显示在这里。",
  totals: {
    stages: () => "个阶段已通过",
    missions: () => "个任务已解决",
    exercises: () => "个找 bug 练习已完成",
    lessons: () => "课已读",
  },
  built: "你实现了什么",
  stages: (done, all) => `路线包含 ${all} 个阶段，已通过 ${done} 个`,
  solved: "你解决了什么",
  left: "还剩哪些步骤",
  added: "路线新增的步骤",
  ending: "路线的终点",
  otherLabs: {
    title: "把其余组件也换成自己写的",
    lead: "这些实验是选做的。终点站先用它们的参考实现配合你的代码，你写完之后就换成你的。",
    minutes: (minutes) => `约 ${minutes} 分钟就能换上自己的实现`,
  },
  next: "下一条路线",
  start: (track) => `开始“${track}”`,
  noneLeft: "没有更进一步的路线可以推荐了。",
  allTracks: "查看全部路线",
  wholeCourse: "继续学习完整课程",
  needsScript: "学习进度保存在浏览器里，本页需要启用 JavaScript。",
};
