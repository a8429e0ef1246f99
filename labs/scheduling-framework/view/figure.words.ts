import { figureActions } from "../figure";
import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";

export const buttons: readonly ScenarioButton[] = [
  { id: "plain", label: { en: "An ordinary pod", zh: "普通 Pod" } },
  { id: "zonal", label: { en: "A pod with a zonal volume", zh: "使用可用区卷的 Pod" } },
  { id: "big", label: { en: "A pod that is too big", zh: "放不下的 Pod" } },
  { id: "group", label: { en: "A pod that has to wait", zh: "需要等待的 Pod" } },
  { id: "allow", label: { en: "Allow waiting pods", zh: "放行等待的 Pod" } },
  { id: "reject", label: { en: "Reject waiting pods", zh: "拒绝等待的 Pod" } },
  { id: "unlucky", label: { en: "A pod whose binding fails", zh: "绑定会失败的 Pod" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/scheduling-framework/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "through",
    actions: figureActions.through,
    title: { en: "From PreFilter to PostBind", zh: "从 PreFilter 到 PostBind" },
    steps: [
      {
        at: 500,
        beforeNote: "filter",
        text: {
          en: "A pod arrives. Zone has nothing to check, so its PreFilter returns Skip.",
          zh: "来了一个普通 Pod。Zone 没有什么要检查的，在 PreFilter 返回 Skip。",
        },
      },
      {
        at: 500,
        beforeNote: "reserve",
        text: {
          en: "All three nodes pass Fit's Filter, and n2 gets the highest score.",
          zh: "三个节点都通过了 Fit 的 Filter，n2 得分最高。",
        },
      },
      {
        at: 500,
        beforeNote: "preBind",
        text: {
          en: "Two plugins reserve what the pod needs on n2, and Permit allows it. The scheduling cycle ends.",
          zh: "两个插件在 n2 上为它预留资源，Permit 放行，调度周期到此结束。",
        },
      },
      {
        at: 1_400,
        isOpening: true,
        text: {
          en: "The slow calls, PreBind and Bind, run in the binding cycle. PostBind comes last.",
          zh: "耗时的 PreBind 和 Bind 在绑定周期里执行，最后是 PostBind。",
        },
      },
    ],
  },
  {
    id: "narrow",
    actions: figureActions.narrow,
    title: { en: "Only two nodes are checked", zh: "只需检查两个节点" },
    steps: [
      {
        at: 500,
        beforeNote: "filter",
        text: {
          en: "The pod's volume is in one zone, so Zone's PreFilter allows only n2 and n3.",
          zh: "Pod 的卷位于某个可用区，所以 Zone 的 PreFilter 只留下 n2 和 n3。",
        },
      },
      {
        at: 500,
        beforeNote: "reserve",
        isOpening: true,
        text: {
          en: "Only those two nodes are filtered and scored. No plugin is called for n1.",
          zh: "只有这两个节点参与过滤和打分，没有插件为 n1 被调用。",
        },
      },
      {
        at: 1_400,
        text: {
          en: "The pod is bound to n2.",
          zh: "Pod 绑定到 n2。",
        },
      },
    ],
  },
  {
    id: "nowhere",
    actions: figureActions.nowhere,
    title: { en: "No node is left", zh: "没有节点可用" },
    steps: [
      {
        at: 500,
        beforeNote: "postFilter",
        text: {
          en: "The pod is too big, so Fit rejects all three nodes.",
          zh: "Pod 太大，Fit 拒绝了全部三个节点。",
        },
      },
      {
        at: 500,
        isOpening: true,
        text: {
          en: "Only now is PostFilter called. Preemption cannot help either, and the pod returns to the queue.",
          zh: "到这时才调用 PostFilter。抢占也腾不出位置，Pod 回到队列。",
        },
      },
    ],
  },
  {
    id: "permit",
    actions: figureActions.permit,
    title: { en: "Waiting in Permit", zh: "在 Permit 等待" },
    steps: [
      {
        at: 500,
        isOpening: true,
        text: {
          en: "Quota returns Wait in Permit. The pod group-1 keeps its node, and may wait for up to 4 s.",
          zh: "Quota 在 Permit 返回 Wait。group-1 仍占用节点，最多可以等 4 s。",
        },
      },
      {
        at: 1_900,
        text: {
          en: "The scheduler does not wait with it. The next pod is scheduled and bound.",
          zh: "调度器不会陪着它等，下一个 Pod 照常调度、绑定。",
        },
      },
      {
        at: 3_000,
        text: {
          en: "Quota allows group-1, and its binding cycle continues.",
          zh: "Quota 放行 group-1，它的绑定周期继续。",
        },
      },
      {
        at: 3_900,
        text: {
          en: "group-1 is bound too.",
          zh: "group-1 也完成了绑定。",
        },
      },
    ],
  },
  {
    id: "undone",
    actions: figureActions.undone,
    title: { en: "A binding fails", zh: "绑定失败" },
    steps: [
      {
        at: 500,
        beforeNote: "preBind",
        text: {
          en: "Volumes reserves first, and then Quota.",
          zh: "Volumes 先预留，Quota 后预留。",
        },
      },
      {
        at: 1_100,
        text: {
          en: "PreBind succeeds, and Bind is called.",
          zh: "PreBind 成功，接着调用 Bind。",
        },
      },
      {
        at: 1_400,
        isOpening: true,
        text: {
          en: "Bind returns Error. Unreserve is called in reverse order: first Quota, then Volumes.",
          zh: "Bind 返回 Error。Unreserve 按相反的顺序调用：先 Quota，后 Volumes。",
        },
      },
    ],
  },
];
