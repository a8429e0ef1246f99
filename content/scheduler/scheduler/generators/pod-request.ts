import type { Container } from "@reconcile/api";
import { decide } from "@/labs/scheduler/public/generators";
import { node, pod } from "@/labs/world/manifests";
import { generator, numberOutcome, shuffled } from "@/lib/contract/generator";

const roles = {
  init: { en: "Init container", zh: "init 容器" },
  sidecar: { en: "Sidecar", zh: "sidecar" },
  app: { en: "Container", zh: "普通容器" },
};

/** A container, with its CPU in millicores. */
interface Part {
  readonly role: keyof typeof roles;
  readonly request: number;
  readonly limit: number;
}

function toContainer({ role, request, limit }: Part, index: number): Container {
  return {
    name: `${role}-${index}`,
    resources: { requests: { cpu: `${request}m` }, limits: { cpu: `${limit}m` } },
    ...(role === "sidecar" && { restartPolicy: "Always" }),
  };
}

/**
 * Returns the millicores of the smallest empty node on which the reference places the pod.
 * @param step divides every request
 */
function searchNodeSize(parts: readonly Part[], step: number): number {
  const spec = {
    initContainers: parts.filter(({ role }) => role !== "app").map(toContainer),
    containers: parts.filter(({ role }) => role === "app").map(toContainer),
  };
  let size = Math.max(...parts.map(({ request }) => request));
  while (!decide([node("n1", { cpu: `${size}m` })], [], pod("web", { spec })).chosen) size += step;
  return size;
}

export default generator({
  title: { en: "The room that a pod with sidecars needs", zh: "带 sidecar 的 Pod 需要多少资源" },
  section: "requests",
  draw(random) {
    // Pods differ in size, so that no amount is right much more often than the others.
    const step = random.pick([10, 20, 30, 50, 100, 200, 300]);
    const findSmallestNode = (some: readonly Part[]) => searchNodeSize(some, step);
    const starting = shuffled(random, ["init", "init", "sidecar", "sidecar"] as const);
    const parts = [...starting, "app" as const, "app" as const].map((role): Part => {
      const request = step * (role === "init" ? random.int(6, 16) : random.int(1, 5));
      return { role, request, limit: request + step * random.int(0, 3) };
    });
    const only = (...wanted: Part["role"][]) =>
      wanted.flatMap((role) => parts.filter((part) => part.role === role));
    const running = findSmallestNode(only("sidecar", "app"));
    const peak = findSmallestNode(parts.slice(0, starting.lastIndexOf("init") + 1));

    const outcome = numberOutcome(
      [
        findSmallestNode(parts),
        {
          en: `The containers and sidecars need ${running}m together. An init container and the sidecars before it need at most ${peak}m. The larger amount counts.`,
          zh: `普通容器加 sidecar 共需 ${running}m。一个 init 容器加上先于它启动的 sidecar，最多需要 ${peak}m。两者取较大值。`,
        },
      ],
      [
        [
          running,
          {
            en: "That leaves out the init containers. This pod needs more while it starts than while it runs.",
            zh: "这漏掉了 init 容器。这个 Pod 启动时比运行时需要的更多。",
          },
        ],
        [
          findSmallestNode(only("init", "app")),
          {
            en: "That leaves out the sidecars. They keep running beside everything that starts after them.",
            zh: "这漏掉了 sidecar。它们会一直运行，和之后启动的容器重叠。",
          },
        ],
        [
          findSmallestNode(only("sidecar", "init", "app")),
          {
            en: "That adds every sidecar to an init container. Only those that started before it overlap with it.",
            zh: "这是把所有 sidecar 都和 init 容器相加。只有先于它启动的才和它重叠。",
          },
        ],
        [
          peak,
          {
            en: "That covers only the start. The containers and sidecars together need more.",
            zh: "这只考虑了启动阶段。普通容器和 sidecar 加起来需要的更多。",
          },
        ],
        [
          parts.reduce((sum, { request }) => sum + request, 0),
          {
            en: "That adds all requests. An init container has finished before the next container starts.",
            zh: "这是把所有请求都加起来了。init 容器结束之后，下一个容器才启动。",
          },
        ],
        [
          findSmallestNode(parts.map((part) => ({ ...part, request: part.limit }))),
          {
            en: "That uses the limits. The scheduler counts only requests.",
            zh: "这用的是 limit。调度器只看请求。",
          },
        ],
      ],
    );
    if (!outcome) return undefined;

    return {
      given: [
        {
          en: "A pod's containers start in this order. Each init container finishes before the next row starts.",
          zh: "一个 Pod 的容器按下表的顺序启动。每个 init 容器结束之后，下一行才启动。",
        },
        {
          caption: { en: "The pod's CPU", zh: "这个 Pod 的 CPU" },
          columns: [{ en: "Kind", zh: "类型" }, { en: "Request", zh: "请求" }, "Limit"],
          rows: parts.map(({ role, request, limit }) => [roles[role], `${request}m`, `${limit}m`]),
        },
      ],
      prompt: {
        en: "What is the least unrequested CPU that a node must have for this pod to fit?",
        zh: "节点至少要剩多少未被请求的 CPU，才放得下这个 Pod？",
      },
      unit: "m",
      ...outcome,
    };
  },
});
