/** Joins consecutive numbers: 1, 2, 3, 7 become "1–3" and "7". */
function toRanges(numbers: readonly number[]): string[] {
  const firsts = numbers.filter((number) => !numbers.includes(number - 1));
  const lasts = numbers.filter((number) => !numbers.includes(number + 1));
  return firsts.map((first, index) =>
    first === lasts[index] ? `${first}` : `${first}–${lasts[index]}`,
  );
}

const countHours = (hours: number): string => `${hours} ${hours === 1 ? "hour" : "hours"}`;

export const en = {
  question: "What do you want to learn?",
  lead: (least: number, most: number) =>
    `A track takes about ${least < most ? `${least} to ` : ""}${countHours(most)}, and guides you through only the parts that you need.`,
  /** It follows `lead` on the course's page. */
  switching: (hours: number) =>
    ` You can switch at any time without losing progress. Everything in the course adds up to about ${countHours(hours)}.`,
  label: "Track",
  hours: (hours: number) => `about ${countHours(hours)}`,
  hoursLeft: (hours: number) => `about ${countHours(hours)} left`,
  hoursOfNew: (hours: number) => `about ${countHours(hours)} of new steps`,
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
  finishedEarlier:
    "You have done all steps of an earlier version of this track, so it counts as finished. The steps marked “new” go beyond that version.",
  finishedMark: "Finished",
  anotherTrack: "Pick another track",
  toSummary: "Your work on this track, and what to learn next",
  leave: "Follow the whole course instead",
  steps: "Steps",
  allSteps: "All steps",
  position: (number: number, all: number) => `Step ${number} of ${all}`,
  endings: { finale: "Finale", demonstration: "Demo", mission: "Incident" },
  toEnding: {
    finale: (title: string) => `Finale: ${title}`,
    demonstration: (title: string) => `Watch your code run: ${title}`,
    mission: (title: string) => `Final incident: ${title}`,
  },
  aboutEnding: {
    demonstration: "Watch your code from this lab at work in the cluster.",
    mission: "The track ends with this incident in a live cluster.",
    anyTime: " You can open it at any time: the reference solutions stand in for unfinished parts.",
  },
  aboutFinale: {
    components:
      "Follow one `kubectl apply` through your five components, then break the cluster and watch them recover.",
    operator:
      "Apply an `EtcdCluster` and watch your code build it. Then scale it, kill the operator, lose a disk and delete it.",
    etcd: "Your Raft runs in a cluster’s etcd. Kill its leader, and predict what happens to the next write.",
    node: "Watch your code give a pod a container, an IP address and a disk, and bring it back after a crash.",
  },
  done: "done",
  new: "new",
  withheld: "skipped: withheld",
  skipped: "skipped",
  next: "up next",
  progress: (done: number, all: number) => `${done} of ${all} steps`,
  newSteps: (count: number) => `${count} new`,
  noCode: "No coding",
  practice: "Practice in depth",
  aboutPractice:
    "A lab marked “Practice in depth” has you write one component’s detailed rules. It counts like any other lab, but the default path doesn’t wait for it.",
  assumes: "Before you start:",
};

export const zh: typeof en = {
  question: "你想学什么？",
  lead: (least, most) =>
    `一条路线大约需要 ${least < most ? `${least} 到 ` : ""}${most} 小时，只带你学需要的部分。`,
  switching: (hours) => `路线随时可以换，进度不会丢。课程的全部内容合计约 ${hours} 小时。`,
  label: "学习路线",
  hours: (hours) => `约 ${hours} 小时`,
  hoursLeft: (hours) => `还剩约 ${hours} 小时`,
  hoursOfNew: (hours) => `新增内容约 ${hours} 小时`,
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
  finishedEarlier:
    "这条路线旧版本的步骤你都完成了，所以算作已学完。标有“新增”的步骤包含旧版本没有的内容。",
  finishedMark: "已学完",
  anotherTrack: "换一条路线",
  toSummary: "回顾这条路线上的成果，看看接下来学什么",
  leave: "改学完整课程",
  steps: "学习步骤",
  allSteps: "全部步骤",
  position: (number, all) => `第 ${number} 步，共 ${all} 步`,
  endings: { finale: "终点站", demonstration: "演示", mission: "故障" },
  toEnding: {
    finale: (title) => `终点站：${title}`,
    demonstration: (title) => `看你的代码运行：${title}`,
    mission: (title) => `最后一起故障：${title}`,
  },
  aboutEnding: {
    demonstration: "看你在这个实验里写的代码怎样在集群中工作。",
    mission: "在运行中的集群里解决这起故障，为整条路线收尾。",
    anyTime: "随时都可以打开，没写完的部分由参考实现代替。",
  },
  aboutFinale: {
    components: "跟着一次 `kubectl apply` 走过你写的五个组件，再制造故障，看它们怎样恢复。",
    operator:
      "提交一个 `EtcdCluster`，看你的代码把它建起来。然后给它扩容，杀掉 Operator，弄丢一块磁盘，最后删除它。",
    etcd: "集群的 etcd 里运行着你写的 Raft。杀掉 Leader，猜猜下一次写入会怎样。",
    node: "看你的代码给 Pod 配上容器、IP 地址和磁盘，并在它崩溃之后让它恢复。",
  },
  done: "已完成",
  new: "新增",
  withheld: "未开放，已跳过",
  skipped: "已跳过",
  next: "下一步",
  progress: (done, all) => `完成 ${done}/${all} 步`,
  newSteps: (count) => `新增 ${count} 步`,
  noCode: "不用写代码",
  practice: "深入练习",
  aboutPractice:
    "标有“深入练习”的实验，要求你逐条实现某个组件的详细规则。它们和其他实验一样计入进度，但不做也能按默认顺序继续学习。",
  assumes: "建议先学：",
};
