import type { Locale } from "@/lib/i18n/locales";

const en = {
  loading: "Loading your mission…",
  unavailable: "The mission could not be loaded. Your work is kept. Reload the page to try again.",
  opensIn: "Opens in",
  notOpen: "This mission has not opened yet. It starts here by itself when it does.",
  timeLeft: "Time left",
  minutesLeft: (minutes: number) =>
    `Less than ${minutes} ${minutes === 1 ? "minute" : "minutes"} left.`,
  intro:
    "The server chose this variant for you. Your commands are saved as you go, and your instructors can replay them. Completing the mission hands it in.",
  offline:
    "You are offline. Keep working: your commands are kept in this browser, and this page sends them when the connection is back.",
  offlineOver:
    "Some of your work has not reached the server. Keep this page open, or open it again in this browser when you are online, and tell your instructor.",
  offlineWithoutStorage:
    "This browser cannot store your work, and the server does not have all of it yet. Do not reload the page.",
  usedUp: (most: number) =>
    `This attempt has used its ${most} minutes on the cluster’s clock, so it takes no more commands. Start over to get a fresh cluster with the same variant.`,
  skip: (minutes: number) => `Skip ${minutes} min`,
  skipHint: "Fast-forwards the cluster’s clock. It gives you no extra time.",
  stopped: "Reload the page to continue from your last command.",
  outcomes: {
    unfinished: "You have not completed this mission.",
    verifying: "Handed in. The server is replaying your commands…",
    passed: "Verified by the server. It counts for your class.",
    unverified:
      "Handed in. The server could not verify it because of a problem on our side. This does not count against you, and your instructor can see it.",
    offline:
      "Verified, but it reached the server after the exam had ended. Your instructor decides whether it counts.",
  },
  refuted:
    "The server’s replay of this attempt did not complete the mission. Start over, and tell your instructor, who can replay it.",
  practice: "Open your variant for practice",
  replay: {
    title: "Replay",
    running: "Replaying the commands in your browser…",
    failed: "The replay could not be run. Reload the page to try again.",
    empty: "No commands were run.",
    note: "Times are on the cluster’s clock. Select a step to see its output.",
    outdated:
      "The cluster or the mission has changed since this attempt, so the output may differ from what the student saw.",
    disagrees:
      "These commands complete the mission here, but did not on the server. That is a fault of this site, not of the student. Override the score.",
    showAll: "Show all output",
    hideAll: "Hide all output",
    story: "The student’s variant",
    noOutput: "No output.",
    clipped: "The rest of the output is left out.",
    late: "Arrived after the due date",
    goals: (reached: number, all: number) => `${reached} of ${all} goals`,
    passed: "Mission complete",
    broken: (rule: string) => `Rule broken: ${rule}`,
    interrupt: "Pressed Ctrl+C",
    saved: (names: string) => `Saved ${names}`,
    edited: "Saved in the editor of kubectl edit",
    cancelled: "Closed the editor of kubectl edit",
    deployed: (names: string) => `Deployed ${names}`,
    diagnosed: (cause: string) => `Named the cause: ${cause}`,
  },
};

const zh: typeof en = {
  loading: "正在加载你的任务…",
  unavailable: "任务加载失败，已有的操作不会丢失。请刷新页面重试。",
  opensIn: "距离开放",
  notOpen: "任务还没有开放。时间一到，本页会自动开始。",
  timeLeft: "剩余时间",
  minutesLeft: (minutes) => `剩余时间不足 ${minutes} 分钟。`,
  intro: "这个变体是服务器为你选定的。你的命令会随时保存，教师可以回放。完成任务即自动提交。",
  offline: "网络已断开。请继续作答：命令会保存在这个浏览器里，网络恢复后本页会自动上传。",
  offlineOver:
    "有部分操作还没有送达服务器。请保持本页打开，或联网后用这个浏览器再次打开本页，并告知老师。",
  offlineWithoutStorage: "这个浏览器无法保存你的操作，服务器也还没有全部收到。请不要刷新页面。",
  usedUp: (most) =>
    `本次尝试已用完集群时钟上的 ${most} 分钟，不能再执行命令。请重新开始，你会得到一个全新的集群，变体不变。`,
  skip: (minutes) => `快进 ${minutes} 分钟`,
  skipHint: "只快进集群的时钟，不会延长作答时间。",
  stopped: "刷新页面即可从最后一条命令继续。",
  outcomes: {
    unfinished: "你没有完成这个任务。",
    verifying: "已提交，服务器正在重放你的命令…",
    passed: "服务器已验证，成绩计入班级。",
    unverified: "已提交，但因本站故障未能验证。这不会算作你的失败，老师也能看到这一情况。",
    offline: "已验证通过，但考试结束后才送达服务器。是否计分由老师决定。",
  },
  refuted: "服务器重放这次尝试时没有完成任务。请重新开始，并告知老师，老师可以查看回放。",
  practice: "用你的变体练习",
  replay: {
    title: "回放",
    running: "正在你的浏览器里重放命令…",
    failed: "无法回放。请刷新页面重试。",
    empty: "没有执行过命令。",
    note: "时间按集群的时钟显示。点击某一步可以查看输出。",
    outdated: "这次尝试之后，集群或任务有过改动，输出可能与学生当时看到的不同。",
    disagrees:
      "这些命令在这里能完成任务，在服务器上却没有。这是本站的问题，与学生无关，请手动改分。",
    showAll: "展开全部输出",
    hideAll: "收起全部输出",
    story: "学生拿到的变体",
    noOutput: "没有输出。",
    clipped: "其余输出已省略。",
    late: "截止后才送达",
    goals: (reached, all) => `达成 ${reached}/${all} 个目标`,
    passed: "任务完成",
    broken: (rule) => `违反规则：${rule}`,
    interrupt: "按下 Ctrl+C",
    saved: (names) => `保存了 ${names}`,
    edited: "在 kubectl edit 的编辑器里保存",
    cancelled: "关闭了 kubectl edit 的编辑器",
    deployed: (names) => `部署了 ${names}`,
    diagnosed: (cause) => `选出了故障原因：${cause}`,
  },
};

export const assignedWords: Readonly<Record<Locale, typeof en>> = { en, zh };
