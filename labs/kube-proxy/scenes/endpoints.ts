import { scene, type Item } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import { backend, type Condition } from "../behaviours/scene";
import { ServiceNode } from "./shared/node";

const looks = {
  ready: { tone: "ok", en: "ready", zh: "就绪" },
  "not ready": { tone: "faded", en: "not ready", zh: "未就绪" },
  ending: { tone: "warn", en: "terminating", zh: "终止中" },
} as const;

/** A caption, and the conditions of the pods that exist at that moment. */
const moments: readonly (readonly [Text, Record<string, Exclude<Condition, "ended">>])[] = [
  [
    {
      en: "`web-2` is still starting, so the rule has only `web-1`.",
      zh: "`web-2` 还在启动，规则里只有 `web-1`。",
    },
    { "web-1": "ready", "web-2": "not ready" },
  ],
  [
    {
      en: "`web-1` is deleted, but still serves. With no ready pod, it stays in the rule.",
      zh: "`web-1` 被删除，但还能服务。没有就绪的 Pod，它就留在规则里。",
    },
    { "web-1": "ending", "web-2": "not ready" },
  ],
  [
    {
      en: "As soon as `web-2` is ready, it gets all new connections.",
      zh: "`web-2` 一就绪，新连接就全部归它。",
    },
    { "web-1": "ending", "web-2": "ready" },
  ],
  [
    {
      en: "`web-1` has exited, and `web-2` fails its probe. With no ready or terminating pod, the kernel refuses the connection.",
      zh: "`web-1` 已经退出，`web-2` 的探针又失败了。既没有就绪的 Pod，也没有终止中的，内核直接拒绝连接。",
    },
    { "web-2": "not ready" },
  ],
];

export default scene({
  layout: ["slice slice slice", "client rule pod"],
  phone: ["slice slice", "rule rule", "client pod"],
  places: {
    slice: { kind: "store", label: "EndpointSlice" },
    client: { kind: "process", label: "Pod shop" },
    rule: { kind: "set", label: { en: "Rule", zh: "规则" } },
    pod: { kind: "process", label: { en: "Connected to", zh: "连接到" } },
  },
  links: ["slice > rule", "client > rule", "rule > pod"],
  run({ show }) {
    const node = new ServiceNode(["web-1", "web-2"].map((name) => backend(name, "node-2")));
    return moments.map(([caption, conditions]) => {
      const pods = Object.entries(conditions);
      node.setEndpoints(pods.map(([name, condition]) => backend(name, "node-2", condition)));
      const { pod, ending } = node.fromPod();
      const targets = node.targets().map((label) => ({ label, from: "slice" }));
      show(
        caption,
        {
          slice: pods.map(([id, condition]): Item => {
            const { tone, en, zh } = looks[condition];
            return { id: `${id} endpoint`, tone, label: { en: `${id} ${en}`, zh: `${id} ${zh}` } };
          }),
          rule: targets.length > 0 ? targets : [{ label: "REJECT", tone: "fail" }],
          client: pod ? [] : { note: "connection refused", tone: "fail" },
          pod: pod ? [{ label: pod, from: "rule" }] : [],
        },
        { send: [{ from: "client", to: "rule", label: { en: "connect", zh: "连接" } }] },
      );
      return pod || ending;
    });
  },
});
