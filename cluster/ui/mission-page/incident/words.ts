const en = {
  alert: {
    firing: "Alert firing",
    open: "Open",
    reviewing: "In review",
    resolved: "Resolved",
    failed: "Failed",
  },
  measures: {
    requests: { title: "Recent requests", good: "succeeded", bad: "failed" },
    checks: { title: "Recent health checks", good: "passed", bad: "failed" },
    pods: { title: "Pods over time", good: "ready", bad: "not ready" },
  },
  ago: (seconds: number) => `${seconds} s ago`,
  now: "now",
  end: "end",
  pods: "Pods",
  ready: (ready: number, all: number) => `${ready} of ${all} ready`,
  noPods: "No pods",
  states: {
    ready: "Ready",
    starting: "Not ready",
    failing: "Failing",
    ending: "Finished or terminating",
  },
  hints: (count: number) => (count === 0 ? "no hints" : count === 1 ? "1 hint" : `${count} hints`),
  took: (time: string) => `solved after ${time} of simulated time`,
};

const zh: typeof en = {
  alert: {
    firing: "告警中",
    open: "待处理",
    reviewing: "评审中",
    resolved: "已解决",
    failed: "未能解决",
  },
  measures: {
    requests: { title: "最近的请求", good: "成功", bad: "失败" },
    checks: { title: "最近的健康检查", good: "通过", bad: "失败" },
    pods: { title: "Pod 就绪趋势", good: "就绪", bad: "未就绪" },
  },
  ago: (seconds) => `${seconds} 秒前`,
  now: "现在",
  end: "结束",
  pods: "Pod",
  ready: (ready, all) => `${ready}/${all} 就绪`,
  noPods: "没有 Pod",
  states: { ready: "就绪", starting: "未就绪", failing: "异常", ending: "已结束或正在终止" },
  hints: (count) => (count === 0 ? "没看提示" : `看了 ${count} 条提示`),
  took: (time) => `用时 ${time}（模拟时间）`,
};

export const incidentWords = { en, zh };
