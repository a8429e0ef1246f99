import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "release", label: { en: "Release a new version", zh: "发布新版本" } },
  { id: "break", label: { en: "Release a broken version", zh: "发布有问题的版本" } },
  { id: "undo", label: { en: "Roll back", zh: "回滚" } },
  { id: "pause", label: { en: "Pause or resume the rollout", zh: "暂停或恢复发布" } },
  { id: "scale", label: { en: "Switch between 3 and 6 replicas", zh: "在 3 个和 6 个副本间切换" } },
];

const action = (at: number, id: string) => ({ at, kind: "custom", id }) as const;
const release = action(2_000, "release");

export const stories: readonly [Story, ...Story[]] = [
  {
    id: "safe",
    actions: [release],
    title: { en: "Done right", zh: "正确的做法" },
    steps: [
      {
        at: 3_000,
        text: {
          en: "v2 is released. One new pod starts, and gets no traffic while it warms up.",
          zh: "发布 v2。先启动一个新 Pod，预热期间它不接流量。",
        },
      },
      {
        at: 12_000,
        text: {
          en: "The pod passes its readiness probe, and the load balancer starts to use it.",
          zh: "新 Pod 通过就绪探测，负载均衡器开始给它转发请求。",
        },
      },
      {
        at: 17_000,
        isOpening: true,
        text: {
          en: "An old pod is deleted. Its preStop hook keeps it serving until the load balancer has noticed.",
          zh: "一个旧 Pod 被删除。preStop 钩子让它继续服务，直到负载均衡器察觉。",
        },
      },
      {
        at: 22_000,
        text: {
          en: "The old pod gets SIGTERM, and finishes its open requests.",
          zh: "旧 Pod 收到 SIGTERM，把手头的请求处理完。",
        },
      },
      {
        at: 56_000,
        text: {
          en: "The other pods are replaced in the same way. No request has failed.",
          zh: "其余的 Pod 以同样的方式替换完毕，没有一个请求失败。",
        },
      },
    ],
  },
  {
    id: "no-probe",
    actions: [action(0, "readinessProbe"), release],
    title: { en: "No probe", zh: "没有探针" },
    steps: [
      {
        at: 2_500,
        text: {
          en: "Without a readiness probe, the new pod counts as ready the moment it starts.",
          zh: "没有就绪探针，新 Pod 一启动就算就绪。",
        },
      },
      {
        at: 7_000,
        isOpening: true,
        text: {
          en: "It gets requests while it is still warming up, and they fail.",
          zh: "它还在预热就收到了请求，这些请求都失败了。",
        },
      },
      {
        at: 30_000,
        text: {
          en: "The same happens with each new pod. The rollout still reports success.",
          zh: "每个新 Pod 都是如此，发布却照样显示成功。",
        },
      },
    ],
  },
  {
    id: "no-hook",
    actions: [action(0, "preStop"), release],
    title: { en: "No preStop", zh: "没有 preStop" },
    steps: [
      {
        at: 16_000,
        text: {
          en: "An old pod is deleted. Without a preStop hook, it closes its port at once.",
          zh: "一个旧 Pod 被删除。没有 preStop 钩子，它立即关闭端口。",
        },
      },
      {
        at: 18_000,
        isOpening: true,
        text: {
          en: "The load balancer keeps sending it requests for up to 3 s, and they are refused.",
          zh: "负载均衡器还会给它转发最多 3 s 的请求，这些请求都被拒绝。",
        },
      },
      {
        at: 56_000,
        text: {
          en: "Each of the three old pods loses requests in this way.",
          zh: "三个旧 Pod 都这样丢了请求。",
        },
      },
    ],
  },
  {
    id: "no-drain",
    actions: [action(0, "draining"), release],
    title: { en: "No draining", zh: "不排空请求" },
    steps: [
      {
        at: 19_000,
        text: {
          en: "An old pod is stopping, and gets no new requests. Some long ones are still open.",
          zh: "一个旧 Pod 正在停止，已经没有新请求进来，但还有几个长请求没处理完。",
        },
      },
      {
        at: 22_000,
        isOpening: true,
        text: {
          en: "Its server exits as soon as it gets SIGTERM, which cuts those requests off.",
          zh: "服务端一收到 SIGTERM 就退出，这些请求被掐断了。",
        },
      },
      {
        at: 48_000,
        text: {
          en: "Only a few requests are lost in the whole rollout, so the fault is easy to miss.",
          zh: "整个发布只丢了几个请求，所以这个问题很容易被忽略。",
        },
      },
    ],
  },
  {
    id: "broken",
    actions: [action(2_000, "break"), action(35_000, "undo")],
    title: { en: "A broken release", zh: "新版本有问题" },
    steps: [
      {
        at: 3_000,
        text: {
          en: "A broken version is released. Its pod never becomes ready, so no old pod is removed.",
          zh: "发布了一个有问题的版本。新 Pod 始终不就绪，旧 Pod 也就一个都不删。",
        },
      },
      {
        at: 24_000,
        isOpening: true,
        text: {
          en: "The progress deadline, 20 s here, passes. That changes a condition, and rolls nothing back.",
          zh: "进度期限（这里是 20 s）到了。这只会更新一个 condition，不会自动回滚。",
        },
      },
      {
        at: 41_000,
        text: {
          en: "Someone rolls back by hand, and the broken pod is removed. No request has failed.",
          zh: "运维人员手动回滚，有问题的 Pod 被删除。没有一个请求失败。",
        },
      },
    ],
  },
];
