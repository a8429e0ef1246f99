import { longestReplay } from "@/lib/contract/recording";

const en = {
  resuming: "Resuming your attempt…",
  outdated:
    "The site has been updated since this attempt. Your commands were run again on the new version, where their results may differ. You can continue or start over.",
  dismiss: "Dismiss",
  notReplayed:
    "The cluster stopped while your attempt was being replayed. The attempt is still listed under Attempts. Reload the page to try again, or start over.",
  unsaved:
    "This browser's storage is full or blocked, so this attempt isn't saved. It will be lost if you leave or reload the page.",
  idle: "The cluster’s clock is paused while you think. Your next command starts it again.",
  warnings: {
    nearDeadline:
      "Less than a minute is left until this mission’s time limit. Pause the clock while you think.",
    nearTime: `An attempt can be verified only if you finish it by ${longestReplay}:00 on the cluster’s clock. Pause the clock while you read or think.`,
    overTime: `This attempt has passed ${longestReplay} minutes on the cluster’s clock. You can still finish it, but it is too long for a server to verify.`,
    nearSize:
      "This attempt is close to its size limit of 1 MB. Avoid pasting large files, or start over.",
  },
  stops: {
    "other-tab": "This attempt has continued in another tab",
    "no-mission": "The mission couldn't be loaded",
    "no-attempt": "Your attempt couldn't be resumed. It is still saved.",
  },
  otherTab: "Nothing is lost. You can bring the latest work into this tab, or close it.",
  continueHere: "Continue here",
  retry: "Try again",
  commands: (count: number) => `${count} ${count === 1 ? "command" : "commands"}`,
  list: {
    open: "Attempts",
    title: "Your attempts",
    note: (most: number) =>
      `Your latest ${most} attempts at each mission are kept. Starting over or opening another attempt keeps the current one.`,
    assignedNote: "Starting over or opening another attempt keeps the current one.",
    close: "Close",
    loading: "Loading…",
    none: "An attempt appears here after your first command.",
    unavailable: "The list couldn't be loaded. Check your connection and try again.",
    finished: "Complete",
    unfinished: "Unfinished",
    current: "Open now",
    resume: "Continue",
    openFinished: "Open",
  },
};

const zh: typeof en = {
  resuming: "正在恢复上次的进度……",
  outdated:
    "这次尝试之后，网站有过更新。你的命令已在新版本上重新执行，结果可能与当时不同。可以接着做，也可以重新开始。",
  dismiss: "知道了",
  notReplayed:
    "恢复进度时集群停止了。这次尝试仍保留在“尝试记录”中。可以刷新页面重试，或者重新开始。",
  unsaved: "浏览器的存储空间已满或被禁用，这次尝试没能保存。离开或刷新页面后，进度会丢失。",
  idle: "你思考的时候，集群时钟会暂停。输入下一条命令即可继续。",
  warnings: {
    nearDeadline: "距离本任务的时限已不足一分钟。思考时请暂停时钟。",
    nearTime: `只有在集群时钟走到 ${longestReplay}:00 之前完成，这次尝试才能通过验证。阅读和思考时请暂停时钟。`,
    overTime: `按集群时钟计，本次尝试已超过 ${longestReplay} 分钟。你仍然可以做完，但服务器无法验证这么长的记录。`,
    nearSize: "本次尝试的记录已接近 1 MB 的上限。请不要粘贴大文件，或者重新开始。",
  },
  stops: {
    "other-tab": "你已在另一个标签页里继续这次尝试",
    "no-mission": "任务加载失败",
    "no-attempt": "没能恢复这次尝试，记录仍然保留着",
  },
  otherTab: "进度没有丢失。可以在这里载入最新进度，也可以关闭本标签页。",
  continueHere: "在这里继续",
  retry: "重试",
  commands: (count) => `${count} 条命令`,
  list: {
    open: "尝试记录",
    title: "你的尝试记录",
    note: (most) =>
      `每个任务会保留最近 ${most} 次尝试。重新开始或打开其他记录，都不会丢失当前的进度。`,
    assignedNote: "重新开始或打开其他记录，都不会丢失当前的进度。",
    close: "关闭",
    loading: "正在加载……",
    none: "执行第一条命令后，这里就会有记录。",
    unavailable: "记录加载失败，请检查网络后重试。",
    finished: "已完成",
    unfinished: "未完成",
    current: "当前打开",
    resume: "继续",
    openFinished: "打开",
  },
};

export const attemptWords = { en, zh };
