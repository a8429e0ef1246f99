import { scene } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";
import type { Outcome } from "../play/load-balancer";
import {
  layout,
  links,
  phone,
  places,
  request,
  routeNote,
  startPod,
  statusCodes,
} from "./shared/one-pod";

const warmUp = 5_000;

function describe(routed: boolean, outcome: Outcome | undefined): WrittenText {
  if (!routed) {
    return {
      en: "The probe fails, so requests keep going to the old pods.",
      zh: "探针没有通过，请求继续发给旧 Pod。",
    };
  }
  if (outcome === "served")
    return { en: "The server is warm, and serves the request.", zh: "预热完毕，请求得到处理。" };
  return {
    en: "The pod counts as ready, but its server cannot answer yet.",
    zh: "Pod 已经算作就绪，服务却还处理不了请求。",
  };
}

export default scene({
  layout,
  phone,
  links,
  places,
  controls: {
    probe: {
      label: { en: "Readiness probe", zh: "就绪探针" },
      options: [
        { value: false, label: { en: "None", zh: "无" } },
        { value: true, label: { en: "Every 2 s", zh: "每 2 s 一次" } },
      ],
    },
  },
  run({ show }, { probe }) {
    const clock = new ManualClock();
    const pod = startPod(clock, probe ? [] : ["readinessProbe"], warmUp);
    const outcomes: Outcome[] = [];
    const warming = { en: "warming up", zh: "预热中" };
    show(
      { en: "The container has just started.", zh: "容器刚刚启动。" },
      { balancer: { note: routeNote(false) }, pod: { note: warming, meter: 0 } },
      { time: 0 },
    );
    for (const time of [2_000, 4_000, 6_000]) {
      clock.advanceTo(time);
      const routed = pod.phase === "ready";
      if (routed) pod.accept(100, (outcome) => outcomes.push(outcome));
      clock.advanceTo(time + 100);
      const tone = routed ? "ok" : "fail";
      show(
        describe(routed, outcomes.at(-1)),
        {
          balancer: { note: routeNote(routed) },
          pod: {
            note: time < warmUp ? warming : { en: "warm", zh: "预热完毕" },
            meter: Math.min(1, time / warmUp),
          },
          requests: statusCodes(outcomes),
        },
        {
          time,
          send: [
            ...(probe ? [{ from: "kubelet", to: "pod", label: "/ready", tone } as const] : []),
            ...(routed ? [request] : []),
          ],
        },
      );
    }

    const failed = outcomes.filter((outcome) => outcome !== "served").length;
    show(
      failed > 0
        ? {
            en: `The pod got traffic before it was warm, and ${failed} requests failed.`,
            zh: `Pod 还没预热完就接到了流量，${failed} 个请求失败。`,
          }
        : {
            en: "The pod got traffic only after its probe had passed, and no request failed.",
            zh: "探针通过之后 Pod 才接到流量，没有请求失败。",
          },
      {},
      { time: clock.now() },
    );
  },
});
