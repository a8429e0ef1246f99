import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { type Fields, fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";

const en = {
  runs: (node: string, pods: readonly string[]) =>
    `${node} now runs ${pods.join(", ") || "no containers"}`,
  overwrites: "A write overwrites another node's record",
  pod: (pod: string, node: string, state: string) => `The pod ${pod} on ${node} is ${state}`,
  removed: (pod: string, node: string) =>
    `The pod ${pod} on ${node} is removed from the API server`,
  stop: ". ",
};

const zh: typeof en = {
  runs: (node, pods) =>
    `${node} 现在${pods.length > 0 ? `运行着 ${pods.join("、")}` : "没有运行任何容器"}`,
  overwrites: "一次写入覆盖了另一个节点的记录",
  pod: (pod, node, state) => `${node} 上的 Pod ${pod} 现在是 ${state}`,
  removed: (pod, node) => `${node} 上的 Pod ${pod} 已从 API Server 删除`,
  stop: "。",
};

const words = { en, zh };

/** A change of the pods on the API server, of a node's containers, or a lost write. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const now = fieldsOf(state);
  const then = fieldsOf(before);
  if (Number(now.lostWrites) > Number(then.lostWrites ?? 0)) return say.overwrites;
  if (Array.isArray(now.running) && String(now.running) !== String(then.running ?? ""))
    return say.runs(process, now.running.map(String));

  const pods = objectsOf(now.pods).filter(({ node }) => node);
  const earlier = objectsOf(then.pods).filter(({ node }) => node);
  const isSame = (a: Fields, b: Fields): boolean => a.name === b.name && a.node === b.node;
  const removed = earlier.filter((old) => !pods.some((pod) => isSame(pod, old)));
  const changed = pods.filter(
    (pod) => earlier.find((old) => isSame(pod, old))?.state !== pod.state,
  );
  const changes = [
    ...removed.map(({ name, node }) => say.removed(String(name), String(node))),
    ...changed.map((pod) => say.pod(String(pod.name), String(pod.node), String(pod.state))),
  ];
  return changes.join(say.stop) || undefined;
}
