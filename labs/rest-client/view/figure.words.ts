import type { Locale } from "@/lib/i18n/locales";
import type { Attempt, Behaviour, Part } from "./types";

const en = {
  request: "The request",
  verb: "Method",
  resource: "Resource",
  namespace: "Namespace",
  namespaces: { default: "default", all: "all (empty)" },
  name: "Name",
  none: "none",
  subResource: "Subresource",
  labelSelector: "Label selector",
  behaviour: "The server",
  behaviours: {
    fine: "answers normally",
    busy: "is busy: 429, Retry-After: 2",
    starting: "is starting: 503, Retry-After: 1, twice",
    unavailable: "answers 503, without Retry-After",
    reset: "resets the connection",
    conflict: "has a newer object: 409, with a Status",
    proxy: "is behind a proxy: 502, an HTML page",
  } satisfies Record<Behaviour, string>,
  address: "Path",
  parts: {
    group: "group and version",
    namespace: "namespace",
    resource: "resource",
    name: "name",
    subResource: "subresource",
    query: "query",
  } satisfies Record<Part, string>,
  way: "What happens to the request",
  client: "client",
  server: "server",
  sent: ({ at, status }: Attempt, count: number) =>
    `Sent for the ${count === 1 ? "first" : count === 2 ? "second" : "third"} time at ${at / 1000} s: ${status === 0 ? "no answer." : `${status}.`}`,
  noAnswer: "lost",
  waits: (seconds: number) => `waits ${seconds} s`,
  ends: (error: string | undefined, sent: number): string => {
    if (error === undefined) {
      return sent === 1
        ? "Sent once. do() resolves to the object."
        : `Sent ${sent} times. do() resolves to the object.`;
    }
    return sent === 0
      ? `Not sent. do() rejects: ${error}`
      : `Sent ${sent === 1 ? "once" : `${sent} times`}. do() rejects: ${error}`;
  },
};

export type RequestFigureStrings = typeof en;

const zh: RequestFigureStrings = {
  request: "请求",
  verb: "方法",
  resource: "资源",
  namespace: "命名空间",
  namespaces: { default: "default", all: "全部（空）" },
  name: "名称",
  none: "无",
  subResource: "子资源",
  labelSelector: "标签选择器",
  behaviour: "响应情况",
  behaviours: {
    fine: "正常响应的服务端",
    busy: "繁忙的服务端：429，Retry-After: 2",
    starting: "正在启动的服务端：503，Retry-After: 1，连续两次",
    unavailable: "返回 503、没有 Retry-After 的服务端",
    reset: "连接被重置",
    conflict: "对象已被改动：409，带 Status",
    proxy: "中间的代理：502，一个 HTML 页面",
  },
  address: "地址",
  parts: {
    group: "组与版本",
    namespace: "命名空间",
    resource: "资源",
    name: "名称",
    subResource: "子资源",
    query: "查询参数",
  },
  way: "发送过程",
  client: "客户端",
  server: "服务端",
  sent: ({ at, status }, count) =>
    `第 ${count} 次发送，在 ${at / 1000} 秒：${status === 0 ? "没有响应。" : `${status}。`}`,
  noAnswer: "丢失",
  waits: (seconds) => `等 ${seconds} 秒`,
  ends: (error, sent) => {
    if (error === undefined) return `发送了 ${sent} 次，do() 成功，返回了对象。`;
    return sent === 0 ? `没有发送，do() 失败：${error}` : `发送了 ${sent} 次，do() 失败：${error}`;
  },
};

export const strings: Readonly<Record<Locale, RequestFigureStrings>> = { en, zh };
