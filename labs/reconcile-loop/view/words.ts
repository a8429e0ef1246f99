import type { Locale } from "@/lib/i18n/locales";
import type { PodsWords } from "./pods";

/** What stands in the picture of desired and actual pods, in the lesson's figure and beside a failed test's lanes. */
export const podsWords: Readonly<Record<Locale, PodsWords>> = {
  en: {
    desired: "Desired",
    actual: "Actual",
    missing: "missing",
    ending: "terminating",
    notReady: "not ready",
    deleted: "deleted",
  },
  zh: {
    desired: "期望",
    actual: "实际",
    missing: "缺少",
    ending: "终止中",
    notReady: "未就绪",
    deleted: "被误删",
  },
};

/** The two processes, the fields of their states, and the invariants. */
export const translations = {
  en: {
    requests: "latest requests",
    deleted: "deleted while ready",
    "waiting for onEvent": "next in line",
    repeated: "sent once, but repeated",
    "status.replicas": "status.replicas (you write it in stage 6)",
    calls: "finished calls",
    "last call": "last finished call",
    delivery: "times delivered",
  },
  zh: {
    apiserver: "API Server",
    controller: "控制器",
    watches: "watch 数",
    requests: "最近的请求",
    shows: "集群现状",
    desired: "期望副本数",
    pods: "Pod",
    name: "名称",
    ending: "终止中",
    ready: "就绪",
    "not ready": "未就绪",
    deleted: "被误删的就绪 Pod",
    "now handling": "正在处理",
    "waiting for onEvent": "排队中的事件",
    repeated: "只发出一次，却重复送达",
    "status.replicas": "status.replicas（到阶段 6 才写入）",
    "lost on the way": "途中丢失的事件",
    "last call": "上一次完成的调用",
    calls: "已完成的调用",
    event: "事件",
    delivery: "第几次送达",
    writes: "写入",
    error: "错误",
    "pods that are not ready go first": "先删未就绪的 Pod",
    "no needless writes": "不做多余的写入",
  },
};
