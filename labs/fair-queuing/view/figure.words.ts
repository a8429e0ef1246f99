import type { ScenarioButton, Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions } from "../figure";

/** What a reader can send. */
export const buttons: readonly ScenarioButton[] = [
  { id: "elephant", label: { en: "Elephant: 20 requests", zh: "大象：20 个请求" } },
  { id: "lists", label: { en: "Elephant: 5 large lists", zh: "大象：5 个大 list" } },
  { id: "mice", label: { en: "Mice: one request each", zh: "小鼠：各一个请求" } },
];

/** Where a reader may begin. What the texts promise is tested in labs/fair-queuing/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "fair",
    actions: figureActions.fair,
    startAt: 44,
    title: { en: "Separate queues", zh: "每个流使用各自的队列" },
    text: {
      en: "There are two seats, and each request takes 20 ms. The elephant has sent 20 requests. At 45 ms, three mice send one request each. Step forward: three of the next four free seats go to the mice, even though 16 of the elephant's requests arrived first.",
      zh: "共有两个席位，每个请求需要 20 ms。大象发来了 20 个请求。45 ms 时，三只小鼠各发来一个。逐步执行：虽然大象有 16 个请求先到，接下来空出的四个席位，有三个给了小鼠。",
    },
  },
  {
    id: "one-queue",
    actions: figureActions["one-queue"],
    startAt: 44,
    title: { en: "One shared queue", zh: "共用一个队列" },
    text: {
      en: "The same requests all wait in one queue. The mice have to wait until all 20 of the elephant's requests finish, at 214 ms.",
      zh: "请求相同，但所有人都在一个队列里等。小鼠要等大象的 20 个请求全部处理完，一直等到 214 ms。",
    },
  },
  {
    id: "full",
    actions: figureActions.full,
    startAt: 29,
    title: { en: "The elephant fills its queues", zh: "大象的队列已满" },
    text: {
      en: "Each queue holds 10 requests, and the elephant has two queues. When it sends 20 more at 30 ms, most of them get a 429. The mice use other queues, so they are not affected.",
      zh: "每个队列最多容纳 10 个请求，大象有两个队列。30 ms 时它又发来 20 个，其中大部分得到 429。小鼠毫无察觉：它们用的是别的队列。",
    },
  },
  {
    id: "lists",
    actions: figureActions.lists,
    startAt: 24,
    title: { en: "Requests that take two seats", zh: "占两个席位的请求" },
    text: {
      en: "The elephant sends 5 large lists, each of which takes both seats. Then the mice arrive, and soon get their turn. At 74 ms, the last mouse holds one seat. The next list needs both, so the other seat stays empty until the mouse finishes.",
      zh: "大象发来 5 个很大的 list，每个要占两个席位。然后小鼠来了，很快就轮到它们。74 ms 时，最后一只小鼠占着一个席位；下一个 list 需要两个，所以另一个席位先空着，直到小鼠结束。",
    },
  },
];
