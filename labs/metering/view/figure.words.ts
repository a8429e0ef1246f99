import { figureActions } from "../figure";
import type { Story } from "@/lib/ui/trace-viewer/scenario-figure";

/** Where a reader may begin. What the texts promise is tested in labs/metering/figure.test.ts. */
export const stories: readonly [Story, ...Story[]] = [
  {
    id: "lost-ack",
    actions: figureActions.lostAck,
    title: { en: "A lost reply", zh: "确认丢失" },
    steps: [
      {
        at: 130,
        text: {
          en: "The agent reports an event of 10 units, and the meter bills it.",
          zh: "agent 上报一个事件，用量是 10 个单位，计量服务把它计入账单。",
        },
      },
      {
        at: 560,
        text: {
          en: "The meter counts event 2, but its reply is lost.",
          zh: "计量服务记下了事件 2，但确认消息丢失了。",
        },
      },
      {
        at: 680,
        isOpening: true,
        text: {
          en: "The agent sends event 2 again. The meter knows its id, so it has received 30 units and bills 20.",
          zh: "agent 重发事件 2。计量服务认得它的 id，所以虽然收到了 30 个单位，只计费 20 个。",
        },
      },
      {
        at: 1_200,
        text: {
          en: "The period closes. Billing everything received would have overcharged by 10 units.",
          zh: "这一期关账。如果收到多少算多少，就会多收 10 个单位。",
        },
      },
    ],
  },
  {
    id: "crash",
    actions: figureActions.crash,
    title: { en: "A crash", zh: "崩溃" },
    steps: [
      {
        at: 560,
        text: {
          en: "The meter counts event 2, but its reply is lost.",
          zh: "计量服务记下了事件 2，但确认消息丢失了。",
        },
      },
      {
        at: 610,
        text: {
          en: "Then the meter crashes, and loses its memory.",
          zh: "随后计量服务崩溃，内存里的数据全部丢失。",
        },
      },
      {
        at: 830,
        isOpening: true,
        text: {
          en: "After the restart, it still recognizes the retry, because the event's id is on disk.",
          zh: "重启之后它仍能认出重试，因为事件的 id 已经落盘。",
        },
      },
      {
        at: 1_200,
        text: {
          en: "The period closes, and the bill matches the usage.",
          zh: "这一期关账，账单与实际用量一致。",
        },
      },
    ],
  },
  {
    id: "late",
    actions: figureActions.late,
    title: { en: "Late data", zh: "数据迟到" },
    steps: [
      {
        at: 900,
        text: {
          en: "The customer uses 10 more units, but an outage holds up the event.",
          zh: "客户又用了 10 个单位，但网络中断，事件送不出去。",
        },
      },
      {
        at: 1_200,
        text: {
          en: "Period 0 closes, with 10 units less than were used.",
          zh: "第 0 期关账，比实际用量少了 10 个单位。",
        },
      },
      {
        at: 1_380,
        isOpening: true,
        text: {
          en: "The event arrives. The closed invoice does not change, and the 10 units go on the next one.",
          zh: "事件终于送达。已关账的账单保持不变，这 10 个单位计入下一期。",
        },
      },
    ],
  },
];
