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
    title: { en: "Separate queues", zh: "每个流使用各自的队列" },
    steps: [
      {
        at: 44,
        text: {
          en: "The server has two seats. The elephant has sent 20 requests, and 16 still wait in its two queues.",
          zh: "服务端只有两个席位。大象发来 20 个请求，还有 16 个在它的两个队列里等待。",
        },
      },
      {
        at: 49,
        isOpening: true,
        text: {
          en: "Three mice send one request each. Each lands in a queue of its own.",
          zh: "三只小鼠各发来一个请求，分别进入自己的队列。",
        },
      },
      {
        at: 54,
        text: {
          en: "Both seats become free. The queues take turns, so one seat goes to a mouse.",
          zh: "两个席位空了出来。各队列轮流得到席位，所以其中一个给了小鼠。",
        },
      },
      {
        at: 74,
        text: {
          en: "The next two seats go to the other mice, although the elephant's requests arrived first.",
          zh: "接下来的两个席位给了另外两只小鼠，尽管大象的请求先到。",
        },
      },
      {
        at: 94,
        text: {
          en: "The mice are done, and the elephant has both seats again.",
          zh: "小鼠的请求处理完毕，两个席位又都归大象。",
        },
      },
    ],
  },
  {
    id: "one-queue",
    actions: figureActions["one-queue"],
    title: { en: "One shared queue", zh: "共用一个队列" },
    steps: [
      {
        at: 44,
        text: {
          en: "The elephant has sent the same 20 requests, but now there is only one queue.",
          zh: "大象同样发来 20 个请求，但这次只有一个队列。",
        },
      },
      {
        at: 49,
        text: {
          en: "The three mice line up behind the elephant's 16 waiting requests.",
          zh: "三只小鼠排在大象的 16 个请求后面。",
        },
      },
      {
        at: 154,
        isOpening: true,
        text: {
          en: "By now, separate queues would have served all the mice. Here they still wait.",
          zh: "如果各有各的队列，小鼠早就处理完了；现在它们还在等。",
        },
      },
      {
        at: 214,
        text: {
          en: "The mice get seats only after all of the elephant's requests have finished.",
          zh: "大象的请求全部处理完，才轮到小鼠。",
        },
      },
    ],
  },
  {
    id: "full",
    actions: figureActions.full,
    title: { en: "The elephant fills its queues", zh: "大象的队列已满" },
    steps: [
      {
        at: 29,
        text: {
          en: "The elephant has two queues, and each holds 10 requests. They are almost full.",
          zh: "大象有两个队列，每个最多容纳 10 个请求，现在已经快满了。",
        },
      },
      {
        at: 34,
        text: {
          en: "It sends 20 more requests. Most of them find no room, and get a 429.",
          zh: "它又发来 20 个请求，大部分排不进去，得到 429。",
        },
      },
      {
        at: 49,
        isOpening: true,
        text: {
          en: "The mice use other queues, so their requests are accepted.",
          zh: "小鼠用的是别的队列，所以它们的请求都被接受了。",
        },
      },
      {
        at: 94,
        text: {
          en: "All three mice have been served, and none was rejected.",
          zh: "三只小鼠的请求都已处理完，没有一个被拒绝。",
        },
      },
    ],
  },
  {
    id: "lists",
    actions: figureActions.lists,
    title: { en: "Requests that take two seats", zh: "占两个席位的请求" },
    steps: [
      {
        at: 24,
        text: {
          en: "The elephant sends five large lists. Each of them takes both seats.",
          zh: "大象发来五个很大的 list，每个都要占两个席位。",
        },
      },
      {
        at: 29,
        text: {
          en: "Three mice send one request each.",
          zh: "三只小鼠各发来一个请求。",
        },
      },
      {
        at: 54,
        text: {
          en: "After two lists, it is the mice's turn.",
          zh: "两个 list 处理完，就轮到了小鼠。",
        },
      },
      {
        at: 74,
        isOpening: true,
        text: {
          en: "The last mouse holds one seat. The next list needs both, so the other seat stays empty.",
          zh: "最后一只小鼠占着一个席位。下一个 list 需要两个，所以另一个席位先空着。",
        },
      },
      {
        at: 94,
        text: {
          en: "The mouse finishes, and the list gets both seats.",
          zh: "小鼠结束，这个 list 得到两个席位。",
        },
      },
    ],
  },
];
