import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { type Call, clusterOf, controllerOf, happensOnce, writesOf } from "./calls";

const pods = (count: number) => `${count} ${count === 1 ? "pod" : "pods"}`;

const en = {
  comma: ", ",
  stop: ". ",
  cluster: (there: number, wanted: number) => `web has ${pods(there)} and should have ${wanted}`,
  ending: (names: string) => `Still shutting down: ${names}`,
  again: (event: string, delivery: number) =>
    `${event} for the ${delivery === 2 ? "second" : "third"} time`,
  called: (event: string, deeds: readonly string[]) =>
    `Your controller got ${[event, ...deeds.slice(0, -1)].join(", ")} and ${deeds.at(-1) ?? "wrote nothing"}`,
  third: "That was delivery #2, and #3 starts now",
  failed: (event: string, error: string) =>
    `Your controller got ${event} and threw an error: ${error}`,
  created: (count: number) => `created ${pods(count)}`,
  deleted: (count: number) => `deleted ${pods(count)}`,
  updated: (count: number) => `sent ${count === 1 ? "an update" : `${count} updates`}`,
  lost: (events: string) => `Your controller never got ${events}`,
  handling: (event: string) => `Your controller is handling ${event}`,
  waiting: (events: string) => `Your controller still has to handle ${events}`,
  removed: (name: string) => `your controller deleted ${name}`,
  sent: (request: string) => `your controller sent “${request}”`,
  idle: "Your controller is waiting for events",
};

const zh: typeof en = {
  comma: "、",
  stop: "。",
  cluster: (there, wanted) => `web 现有 ${there} 个 Pod，期望 ${wanted} 个`,
  ending: (names) => `另有 ${names} 正在终止`,
  again: (event, delivery) => `${event}（第 ${delivery} 次）`,
  called: (event, deeds) => `你的控制器收到 ${event}，${deeds.join("，") || "没有写入任何内容"}`,
  third: "第 2 次到此处理完毕，紧接着是第 3 次（#3）",
  failed: (event, error) => `你的控制器收到 ${event}，抛出了错误：${error}`,
  created: (count) => `新建了 ${count} 个 Pod`,
  deleted: (count) => `删除了 ${count} 个 Pod`,
  updated: (count) => `发出了 ${count} 次更新`,
  lost: (events) => `事件 ${events} 在途中丢失，控制器没有收到`,
  handling: (event) => `你的控制器正在处理 ${event}`,
  waiting: (events) => `你的控制器还要处理 ${events}`,
  removed: (name) => `你的控制器删除了 ${name}`,
  sent: (request) => `你的控制器发出了请求“${request}”`,
  idle: "你的控制器正在等待事件",
};

const words = { en, zh };
const mostNames = 3;

/** A new state of the controller or of the API server, as what has just happened. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const list = (names: readonly string[]) =>
    names.slice(0, mostNames).join(say.comma) + (names.length > mostNames ? " …" : "");
  if (process !== "controller") {
    const cluster = clusterOf(state);
    if (!cluster) return undefined;
    const ending = cluster.pods.filter((pod) => pod.ending).map(({ name }) => name);
    const count = say.cluster(cluster.pods.length - ending.length, cluster.desired);
    return ending.length === 0 ? count : count + say.stop + say.ending(list(ending));
  }
  const now = controllerOf(state);
  const then = controllerOf(before);
  const { "last call": call, "waiting for onEvent": waiting = [] } = now;
  const lost = now["lost on the way"] ?? [];
  if (call && now.calls !== then.calls) {
    // One call ends at the moment the next begins, so this step is marked in the next call's band.
    const next = now["now handling"] ?? waiting[0];
    const isThirdNext =
      call.delivery === 2 && !call.error && next === call.event && happensOnce(next);
    return [
      tellCall(call, locale),
      ...(isThirdNext ? [say.third] : []),
      ...(lost.length > 0 ? [say.lost(list(lost))] : []),
    ].join(say.stop);
  }
  const newlyLost = lost.slice(then["lost on the way"]?.length ?? 0);
  if (newlyLost.length > 0) return say.lost(list(newlyLost));
  const handling = now["now handling"];
  if (handling && (waiting.length === 0 || handling !== then["now handling"]))
    return say.handling(handling);
  return waiting.length > 0 ? say.waiting(list(waiting)) : say.idle;
}

/** The lab's invariants name the request that broke them, which by itself reads like an order. */
export function tellViolation(_rule: string, request: string, locale: Locale): string {
  const [, deleted] = /^DELETE (.+)/.exec(request) ?? [];
  return deleted ? words[locale].removed(deleted) : words[locale].sent(request);
}

function tellCall(call: Call, locale: Locale): string {
  const say = words[locale];
  const { delivery = 1, error } = call;
  const event = delivery > 1 ? say.again(call.event, delivery) : call.event;
  if (error !== undefined) return say.failed(event, error);
  const created = writesOf(call, "create pods").length;
  const deleted = writesOf(call, "delete pods").length;
  const updated = call.writes.length - created - deleted;
  return say.called(event, [
    ...(created > 0 ? [say.created(created)] : []),
    ...(deleted > 0 ? [say.deleted(deleted)] : []),
    ...(updated > 0 ? [say.updated(updated)] : []),
  ]);
}
