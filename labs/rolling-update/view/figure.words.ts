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
    startAt: 17_000,
    title: { en: "Done right", zh: "正确的做法" },
    text: {
      en: "v2 was released at 2 s. New pods get traffic only after warming up, and old pods keep serving until their traffic stops.",
      zh: "2 s 时发布 v2。新 Pod 预热完才接流量，旧 Pod 等流量停了才退出。",
    },
  },
  {
    id: "no-probe",
    actions: [action(0, "readinessProbe"), release],
    startAt: 7_000,
    title: { en: "No probe", zh: "没有探针" },
    text: {
      en: "Without a readiness probe, a pod counts as ready the moment it starts. It gets requests while it is still warming up.",
      zh: "没有就绪探针，Pod 一启动就算就绪，还在预热就收到了请求。",
    },
  },
  {
    id: "no-hook",
    actions: [action(0, "preStop"), release],
    startAt: 17_000,
    title: { en: "No preStop", zh: "没有 preStop" },
    text: {
      en: "An old pod closes its port as soon as it is deleted. The load balancer keeps sending it requests for up to 3 s.",
      zh: "旧 Pod 一被删除就关闭端口，负载均衡器却还会给它转发最多 3 s 的请求。",
    },
  },
  {
    id: "no-drain",
    actions: [action(0, "draining"), release],
    startAt: 22_000,
    title: { en: "No draining", zh: "不排空请求" },
    text: {
      en: "The server exits on SIGTERM. Short requests have finished by then, but long ones are cut off.",
      zh: "服务端收到 SIGTERM 就退出。短请求此时已经处理完，长请求却被掐断了。",
    },
  },
  {
    id: "broken",
    actions: [action(2_000, "break"), action(35_000, "undo")],
    startAt: 17_000,
    title: { en: "A broken release", zh: "新版本有问题" },
    text: {
      en: "The new pod never becomes ready, so no old pod is removed. The deadline, 20 s here, only changes a condition. At 35 s an operator rolls back.",
      zh: "新 Pod 始终不就绪，旧 Pod 也就一个都不删。进度期限（这里是 20 s）到了，也只会更新一个 condition，不会自动回滚。35 s 时，运维人员手动回滚。",
    },
  },
];
