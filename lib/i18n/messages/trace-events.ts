/** Begins a sentence with a message. An article gets a capital, and a name stays as it is. */
function begin(message: string): string {
  return message.replace(
    /^(?:an?|the) /,
    (article) => article[0]!.toUpperCase() + article.slice(1),
  );
}

/** Events and faults of a trace, as sentences. Names, messages and times come formatted. */
const en = {
  tell: {
    start: (p: string) => `${p} starts`,
    restart: (p: string) => `${p} restarts`,
    crash: (p: string, unsynced: number) =>
      `${p} crashes${unsynced > 0 ? `; ${unsynced} unsynced ${unsynced === 1 ? "key is" : "keys are"} lost` : ""}`,
    pause: (p: string) => `${p} is paused`,
    resume: (p: string) => `${p} resumes`,
    send: (p: string, to: string, what: string, fate: string) =>
      `${p} sends ${what} to ${to}${fate}`,
    answer: (p: string, to: string, what: string, fate: string) =>
      `${p} responds to ${to} with ${what}${fate}`,
    arrives: (ms: string) => `; it arrives ${ms} later`,
    arrivesAtOnce: "; it arrives immediately",
    isLost: "; it is lost",
    isUnderWay: "; it is in flight",
    isOpen: "; it is still in flight at the end",
    deliver: (p: string, from: string, what: string, after: string) =>
      `${p} receives ${what} from ${from}${after}`,
    deliverAnswer: (p: string, from: string, what: string, after: string) =>
      `${p} receives the response ${what} from ${from}${after}`,
    sentBefore: (ms: string) => `, sent ${ms} earlier`,
    duplicate: (p: string, to: string) => `The network duplicates a message from ${p} to ${to}`,
    loss: (p: string, from: string, what: string) =>
      `${begin(what)} from ${from} to ${p} is lost in transit`,
    partition: (p: string, from: string, what: string) =>
      `${begin(what)} from ${from} does not reach ${p} because of a network partition`,
    down: (p: string, from: string, what: string) =>
      `${begin(what)} from ${from} does not reach ${p}, which is down`,
    timer: (p: string, name: string) =>
      `${p}: ${name === "" ? "a timer fires" : `timer “${name}” fires`}`,
    sync: (p: string, keys: number) =>
      `${p} syncs its disk (${keys} ${keys === 1 ? "key" : "keys"})`,
    fault: (what: string) => `A fault begins: ${what}`,
    heal: (what: string) => `A fault ends: ${what}`,
    state: (p: string, what: string) => `${p} is now ${what}`,
    noState: (p: string) => `${p} has no state yet`,
    sameState: (p: string) => `${p} is unchanged`,
    said: (p: string, what: string) => `${p}: ${what}`,
    warns: (p: string, what: string) => `${p} warns: ${what}`,
    error: (p: string, what: string) => `${p} throws ${what}`,
    violation: (rule: string, what: string) => `The invariant “${rule}” is violated: ${what}`,
    message: "a message",
  },
  faults: {
    crash: (p: string) => `${p} is down`,
    pause: (p: string) => `${p} is paused`,
    partition: (a: string, b: string) => `${a} ${a.includes(",") ? "are" : "is"} cut off from ${b}`,
    oneWay: (a: string, b: string) => `messages from ${a} to ${b} are blocked`,
    network: (from: string | undefined, to: string | undefined, what: string) =>
      `the network ${from === undefined && to === undefined ? "" : `${from === undefined ? "" : `from ${from} `}${to === undefined ? "" : `to ${to} `}`}is degraded: ${what}`,
    loss: (percent: string) => `${percent} lost`,
    duplicate: (percent: string) => `${percent} duplicated`,
    reorder: (percent: string) => `${percent} reordered`,
    delay: (range: string) => `delays of ${range}`,
    nothing: "slower",
    clock: (p: string, what: string) => `${p}’s clock ${what}`,
    skew: (ms: string, ahead: boolean) => `is ${ms} ${ahead ? "ahead" : "behind"}`,
    drift: (percent: string, fast: boolean) => `runs ${percent} too ${fast ? "fast" : "slow"}`,
    steady: "is accurate",
    and: " and ",
    during: (from: string, to: string, what: string) => `From ${from} to ${to}, ${what}.`,
    since: (from: string, what: string) => `From ${from} on, ${what}.`,
    at: (time: string, what: string) => `At ${time}, ${what}.`,
    instant: (time: string, what: string) => `For an instant at ${time}, ${what}.`,
    atSend: (time: string, what: string) =>
      `At ${time}, directly after sending a message, ${what}.`,
    crashAndRestart: (p: string, time: string) => `${p} crashes, and restarts at ${time}`,
    crashAndRestartAtOnce: (p: string) => `${p} crashes, and restarts at once`,
    crashForGood: (p: string) => `${p} crashes, and is still down when the run ends`,
    short: {
      crash: "down",
      pause: "paused",
      partition: "partition",
      network: "degraded network",
      clock: "clock",
    },
  },
};

const zh: typeof en = {
  tell: {
    start: (p) => `${p} 启动`,
    restart: (p) => `${p} 重启`,
    crash: (p, unsynced) => `${p} 崩溃${unsynced > 0 ? `，${unsynced} 个未落盘的 key 丢失` : ""}`,
    pause: (p) => `${p} 被暂停`,
    resume: (p) => `${p} 恢复运行`,
    send: (p, to, what, fate) => `${p} 向 ${to} 发送 ${what}${fate}`,
    answer: (p, to, what, fate) => `${p} 向 ${to} 返回 ${what}${fate}`,
    arrives: (ms) => `，${ms} 后送达`,
    arrivesAtOnce: "，立即送达",
    isLost: "，途中丢失",
    isUnderWay: "，正在途中",
    isOpen: "，到轨迹结束时仍在途中",
    deliver: (p, from, what, after) => `${p} 收到 ${from} 发来的 ${what}${after}`,
    deliverAnswer: (p, from, what, after) => `${p} 收到 ${from} 返回的 ${what}${after}`,
    sentBefore: (ms) => `，耗时 ${ms}`,
    duplicate: (p, to) => `网络把 ${p} 发给 ${to} 的消息复制了一份`,
    loss: (p, from, what) => `${from} 发给 ${p} 的 ${what} 在途中丢失`,
    partition: (p, from, what) => `${from} 的 ${what} 到不了 ${p}：两者之间网络不通`,
    down: (p, from, what) => `${from} 的 ${what} 未能送达：${p} 已停机`,
    timer: (p, name) => `${p}：${name === "" ? "定时器到期" : `定时器“${name}”到期`}`,
    sync: (p, keys) => `${p} 落盘（${keys} 个 key）`,
    fault: (what) => `故障开始：${what}`,
    heal: (what) => `以下故障已结束：${what}`,
    state: (p, what) => `${p} 的状态变为 ${what}`,
    noState: (p) => `${p} 还没有状态`,
    sameState: (p) => `${p} 的状态没有变化`,
    said: (p, what) => `${p}：${what}`,
    warns: (p, what) => `${p} 警告：${what}`,
    error: (p, what) => `${p} 抛出 ${what}`,
    violation: (rule, what) => `违反规则“${rule}”：${what}`,
    message: "消息",
  },
  faults: {
    crash: (p) => `${p} 停机`,
    pause: (p) => `${p} 被暂停`,
    partition: (a, b) => `${a} 与 ${b} 之间网络不通`,
    oneWay: (a, b) => `${a} 发往 ${b} 的消息不通`,
    network: (from, to, what) =>
      `${from === undefined && to === undefined ? "全部网络" : `${from ?? "各进程"} 到 ${to ?? "各进程"} 的网络`}变差：${what}`,
    loss: (percent) => `${percent} 丢失`,
    duplicate: (percent) => `${percent} 重复`,
    reorder: (percent) => `${percent} 乱序`,
    delay: (range) => `延迟 ${range}`,
    nothing: "变慢",
    clock: (p, what) => `${p} 的时钟${what}`,
    skew: (ms, ahead) => `${ahead ? "快" : "慢"}了 ${ms}`,
    drift: (percent, fast) => `走时偏${fast ? "快" : "慢"} ${percent}`,
    steady: "没有偏差",
    and: "，",
    during: (from, to, what) => `${from} 至 ${to}：${what}。`,
    since: (from, what) => `从 ${from} 起：${what}。`,
    at: (time, what) => `${time}：${what}。`,
    instant: (time, what) => `${time} 的一瞬间：${what}。`,
    atSend: (time, what) => `${time}：消息刚一发出，${what}。`,
    crashAndRestart: (p, time) => `${p} 崩溃，在 ${time} 重启`,
    crashAndRestartAtOnce: (p) => `${p} 崩溃，随即重启`,
    crashForGood: (p) => `${p} 崩溃，到运行结束时仍未重启`,
    short: {
      crash: "停机",
      pause: "暂停",
      partition: "网络不通",
      network: "网络变差",
      clock: "时钟",
    },
  },
};

export const eventMessages = { en, zh };
