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

/** The load balancer learns of the deletion after this many ms. */
const lag = 3_000;

function describe(outcome: Outcome | undefined): WrittenText {
  return outcome === "served"
    ? {
        en: "The load balancer has not heard yet, but the server still serves.",
        zh: "负载均衡器还不知情，好在服务仍在处理请求。",
      }
    : {
        en: "The load balancer has not heard yet, and its connection is refused.",
        zh: "负载均衡器还不知情，它的连接被拒绝了。",
      };
}

export default scene({
  layout,
  phone,
  links,
  places,
  controls: {
    sleep: {
      label: "preStop",
      options: [
        { value: false, label: { en: "None", zh: "无" } },
        { value: true, label: { en: "Sleep for 5 s", zh: "休眠 5 s" } },
      ],
    },
  },
  run({ show }, { sleep }) {
    const clock = new ManualClock();
    const pod = startPod(clock, sleep ? [] : ["preStop"], 0);
    const outcomes: Outcome[] = [];
    const closed = { note: { en: "port closed", zh: "端口已关闭" }, tone: "faded" } as const;
    const sigterm = [{ from: "kubelet", to: "pod", label: "SIGTERM" }];

    show(
      { en: "The pod is about to be deleted.", zh: "这个 Pod 即将被删除。" },
      { balancer: { note: routeNote(true) }, pod: { note: { en: "serving", zh: "服务中" } } },
      { time: 0 },
    );

    pod.delete();
    clock.advanceTo(0);
    const sleeping = pod.phase === "preStop";
    if (sleeping) {
      show(
        { en: "The kubelet runs the hook, and waits.", zh: "kubelet 执行钩子，开始等待。" },
        {},
        { time: 0, send: [{ from: "kubelet", to: "pod", label: "preStop" }] },
      );
    } else {
      show(
        { en: "SIGTERM arrives at once, and the port closes.", zh: "SIGTERM 立即到达，端口关闭。" },
        { pod: closed },
        { time: 0, send: sigterm },
      );
    }

    for (let time = 1_000; time < lag; time += 1_000) {
      clock.advanceTo(time);
      pod.accept(100, (outcome) => outcomes.push(outcome));
      clock.advanceTo(time + 100);
      show(
        describe(outcomes.at(-1)),
        { requests: statusCodes(outcomes) },
        { time, send: [request] },
      );
    }

    show(
      sleeping
        ? {
            en: "Only now does the load balancer remove the route.",
            zh: "负载均衡器这时才摘掉路由。",
          }
        : {
            en: "The route is removed three seconds after the port closed. Every request in between has failed.",
            zh: "端口关闭三秒之后，路由才被摘掉。这期间的请求全都失败了。",
          },
      { balancer: { note: routeNote(false) } },
      { time: lag },
    );
    if (!sleeping) return;

    while (pod.phase === "preStop") clock.advanceTo(clock.next());
    show(
      {
        en: "SIGTERM arrives, and closes a port that nobody uses anymore. No request has failed.",
        zh: "SIGTERM 到达，端口关闭，但已经没有请求再来了。没有一个请求失败。",
      },
      { pod: closed },
      { time: clock.now(), send: sigterm },
    );
  },
});
