"use client";

import type { FigureProps } from "@/lib/ui/figure/props";
import { ScenarioFigure, type Story } from "@/lib/ui/trace-viewer/scenario-figure";
import { figureActions, runBilling } from "../figure";
import lens from "./lens";

const stories: readonly [Story, ...Story[]] = [
  {
    id: "lost-ack",
    actions: figureActions.lostAck,
    startAt: 720,
    title: { en: "A lost reply", zh: "确认丢失" },
    text: {
      en: "The meter counts event 2, but its reply is lost, so the agent sends the event again. Adding up everything received would overcharge by 10 units.",
      zh: "计量服务记下了事件 2，但确认消息丢失了，agent 于是重发。如果收到多少算多少，就会多收 10 个单位。",
    },
  },
  {
    id: "crash",
    actions: figureActions.crash,
    startAt: 600,
    title: { en: "A crash", zh: "崩溃" },
    text: {
      en: "The reply is lost, and then the meter crashes. It still recognizes the retry, because the event's id is on disk.",
      zh: "确认丢失之后，计量服务又崩溃了。id 已经落盘，所以重启后仍能认出重试。",
    },
  },
  {
    id: "late",
    actions: figureActions.late,
    startAt: 850,
    title: { en: "Late data", zh: "数据迟到" },
    text: {
      en: "An outage holds up event 3 until after period 0 closes at 1.2 s. The invoice for period 0 doesn't change, and the event's 10 units go on the next invoice.",
      zh: "网络中断，事件 3 送达时，第 0 期已经在 1.2 s 关账。第 0 期的账单保持不变，这 10 个单位计入下一期。",
    },
  },
];

/** An agent and a meter, which the reader can crash, freeze or cut off. */
export default function MeteringFigure({ locale }: FigureProps) {
  return (
    <ScenarioFigure
      locale={locale}
      run={runBilling}
      stories={stories}
      lens={lens}
      limit={3_000}
      speed={200}
    />
  );
}
