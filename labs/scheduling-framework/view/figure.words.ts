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
    startAt: 550,
    title: { en: "From PreFilter to PostBind", zh: "从 PreFilter 到 PostBind" },
    text: {
      en: "An ordinary pod and three nodes. The Zone plugin returns Skip in PreFilter, so its Filter is not called. The steps up to Permit take no time. Then PreBind takes 600 ms and Bind 300 ms.",
      zh: "一个普通 Pod，三个节点。Zone 在 PreFilter 返回 Skip，所以不调用它的 Filter。Permit 及之前的步骤不耗时，PreBind 要 600 ms，Bind 要 300 ms。",
    },
  },
  {
    id: "narrow",
    actions: figureActions.narrow,
    startAt: 550,
    title: { en: "Only two nodes are checked", zh: "只需检查两个节点" },
    text: {
      en: "The pod's volume is in one zone, so the Zone plugin's PreFilter allows only n2 and n3. No Filter is called for n1.",
      zh: "Pod 的卷位于某个可用区，所以 Zone 插件的 PreFilter 把候选节点限定为 n2 和 n3，不会对 n1 调用 Filter。",
    },
  },
  {
    id: "nowhere",
    actions: figureActions.nowhere,
    startAt: 550,
    title: { en: "No node is left", zh: "没有节点可用" },
    text: {
      en: "Fit rejects all three nodes. Only then is PostFilter called. It cannot help either, and the pod returns to the queue.",
      zh: "Fit 拒绝了三个节点。到这时才调用 PostFilter。它也腾不出位置，Pod 归队。",
    },
  },
  {
    id: "permit",
    actions: figureActions.permit,
    startAt: 550,
    title: { en: "Waiting in Permit", zh: "在 Permit 等待" },
    text: {
      en: "The Quota plugin makes the first pod wait for up to 4 s. The pod keeps its node while the next one is scheduled and bound. At 3 s, the waiting pod is allowed. Try it yourself: create a pod that has to wait, and reject it or let it time out.",
      zh: "Quota 让第一个 Pod 等待，最多 4 秒。等待期间它仍占用节点，下一个 Pod 照常调度、绑定。3 秒时放行。可以自己再创建一个，然后拒绝它，或者等它超时。",
    },
  },
  {
    id: "undone",
    actions: figureActions.undone,
    startAt: 550,
    title: { en: "A binding fails", zh: "绑定失败" },
    text: {
      en: "The Volumes plugin runs Reserve first, followed by Quota. When Bind returns Error, Unreserve is called in reverse order: first Quota, then Volumes.",
      zh: "Volumes 插件先预留，Quota 插件后预留。Bind 返回 Error 后，Unreserve 按相反的顺序调用：先 Quota，后 Volumes。",
    },
  },
];
