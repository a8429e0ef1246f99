/** Joins consecutive numbers: 1, 2, 3, 7 become "1–3" and "7". */
function toRanges(numbers: readonly number[]): string[] {
  const firsts = numbers.filter((number) => !numbers.includes(number - 1));
  const lasts = numbers.filter((number) => !numbers.includes(number + 1));
  return firsts.map((first, index) =>
    first === lasts[index] ? `${first}` : `${first}–${lasts[index]}`,
  );
}

export const en = {
  question: "What do you want to learn?",
  lead: (hours: number) =>
    `The whole course takes about ${hours} hours. A track guides you through only the parts that you need, and you can switch at any time without losing progress.`,
  label: "Track",
  hours: (hours: number) => `about ${hours} ${hours === 1 ? "hour" : "hours"}`,
  minutes: (minutes: number) => `${minutes} min`,
  contents: (lessons: number, labs: number, missions: number, bugs: number) =>
    [
      lessons && `${lessons} ${lessons === 1 ? "lesson" : "lessons"}`,
      labs && `${labs} ${labs === 1 ? "lab" : "labs"}`,
      missions && `${missions} ${missions === 1 ? "mission" : "missions"}`,
      bugs && `${bugs} ${bugs === 1 ? "bug" : "bugs"} to find`,
    ]
      .filter(Boolean)
      .join(" · "),
  kinds: { lesson: "Lesson", lab: "Lab", mission: "Mission", "break-it": "Exercise" },
  stages: (numbers: readonly number[]) =>
    `${numbers.length === 1 ? "stage" : "stages"} ${toRanges(numbers).join(", ")}`,
  withSubjects: (stages: string, subjects: readonly string[]) =>
    `${stages}: ${subjects.join("; ")}`,
  yours: "Your track",
  start: "Start this track",
  continue: (title: string) => `Continue: ${title}`,
  finished: "You have finished this track.",
  leave: "Follow the whole course instead",
  steps: "Steps",
  allSteps: "All steps",
  position: (number: number, all: number) => `Step ${number} of ${all}`,
  finale: {
    kind: "Finale",
    title: "Five parts, one cluster",
    summary:
      "Follow one `kubectl apply` through your five components, then break the cluster and watch them recover. You can open it at any time: the reference solutions stand in for unfinished parts.",
  },
  done: "done",
  new: "new",
  withheld: "skipped: withheld",
  next: "up next",
  progress: (done: number, all: number) => `${done} of ${all} steps`,
  newSteps: (count: number) => `${count} new`,
  noCode: "No coding",
  assumes: "Before you start:",
};

export const zh: typeof en = {
  question: "你想学什么？",
  lead: (hours) =>
    `学完全部课程大约需要 ${hours} 小时。选一条学习路线，就只用学你需要的部分。路线随时可以换，进度不会丢。`,
  label: "学习路线",
  hours: (hours) => `约 ${hours} 小时`,
  minutes: (minutes) => `${minutes} 分钟`,
  contents: (lessons, labs, missions, bugs) =>
    [
      lessons && `${lessons} 课`,
      labs && `${labs} 个实验`,
      missions && `${missions} 个任务`,
      bugs && `${bugs} 个找 bug 练习`,
    ]
      .filter(Boolean)
      .join(" · "),
  kinds: { lesson: "课程", lab: "实验", mission: "任务", "break-it": "练习" },
  stages: (numbers) => `阶段 ${toRanges(numbers).join("、")}`,
  withSubjects: (stages, subjects) => `${stages}：${subjects.join("；")}`,
  yours: "当前路线",
  start: "开始学习这条路线",
  continue: (title) => `继续：${title}`,
  finished: "这条路线你已经学完了。",
  leave: "改学完整课程",
  steps: "学习步骤",
  allSteps: "全部步骤",
  position: (number, all) => `第 ${number} 步，共 ${all} 步`,
  finale: {
    kind: "终点站",
    title: "五个组件，一个集群",
    summary:
      "跟着一次 `kubectl apply` 走过你写的五个组件，再制造故障，看它们怎样恢复。随时都可以打开，没写完的部分由参考实现代替。",
  },
  done: "已完成",
  new: "新增",
  withheld: "未开放，已跳过",
  next: "下一步",
  progress: (done, all) => `完成 ${done}/${all} 步`,
  newSteps: (count) => `新增 ${count} 步`,
  noCode: "不用写代码",
  assumes: "建议先学：",
};
