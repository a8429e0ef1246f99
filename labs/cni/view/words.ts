import type { Locale } from "@/lib/i18n/locales";

export interface NetworkWords {
  readonly node: (name: string) => string;
  readonly noPods: string;
  readonly noAddress: string;
  readonly unplugged: string;
  readonly routes: string;
  readonly noRoutes: string;
  readonly reserved: string;
  readonly noneReserved: string;
  /** The cable between the nodes. */
  readonly between: string;
  readonly noPacket: string;
  readonly request: string;
  readonly reply: string;
  readonly arrived: string;
  /** Why a packet got no further, by the codes of labs/world/network/packet. */
  readonly lost: Readonly<Record<string, (address: string) => string>>;
  /** Heads the runs of a chain's plugins. */
  readonly runs: string;
  /** Which result a plugin was given: the plugins that it went through. */
  readonly given: (plugins: string) => string;
  readonly failed: (code: number) => string;
}

/** What stands in the picture of the nodes, in the lesson's figure and beside a failed test's lanes. */
export const networkWords: Readonly<Record<Locale, NetworkWords>> = {
  en: {
    node: (name) => `Node ${name}`,
    noPods: "no pods",
    noAddress: "no address",
    unplugged: "not attached to a bridge",
    routes: "Routes to other machines",
    noRoutes: "none",
    reserved: "Reserved addresses",
    noneReserved: "none",
    between: "Network between the nodes",
    noPacket: "No packet yet.",
    request: "Packet",
    reply: "Reply",
    arrived: "arrived",
    lost: {
      "no-route": (address) => `lost: no route to ${address}`,
      "no-answer": (address) => `lost: no interface has the address ${address}`,
      "two-answers": (address) => `lost: two interfaces have the address ${address}`,
      "not-mine": (address) => `lost: ${address} is not here`,
      loop: (address) => `lost: routing loop on the way to ${address}`,
    },
    runs: "Plugins run by this call",
    given: (plugins) =>
      plugins === "" ? "no previous result" : `result of ${plugins.replaceAll(" ", ", ")}`,
    failed: (code) => `failed with code ${code}`,
  },
  zh: {
    node: (name) => `节点 ${name}`,
    noPods: "没有 Pod",
    noAddress: "没有地址",
    unplugged: "未接入网桥",
    routes: "通向其他机器的路由",
    noRoutes: "没有",
    reserved: "已占用的地址",
    noneReserved: "没有",
    between: "节点之间的网络",
    noPacket: "还没有发送数据包。",
    request: "数据包",
    reply: "回复",
    arrived: "已到达",
    lost: {
      "no-route": (address) => `丢失：没有通向 ${address} 的路由`,
      "no-answer": (address) => `丢失：没有接口使用地址 ${address}`,
      "two-answers": (address) => `丢失：有两个接口都使用地址 ${address}`,
      "not-mine": (address) => `丢失：${address} 不在这里`,
      loop: (address) => `丢失：去往 ${address} 的路上一直在兜圈子`,
    },
    runs: "这次调用运行的插件",
    given: (plugins) =>
      plugins === "" ? "没有收到结果" : `收到的结果来自 ${plugins.replaceAll(" ", "、")}`,
    failed: (code) => `失败，错误码 ${code}`,
  },
};
