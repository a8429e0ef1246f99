import type { Locale } from "@/lib/i18n/locales";
import type { Json, TraceEvent } from "@/lib/sim";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { rolloutWords } from "./words";

const en = {
  phases: {
    starting: "starts",
    ready: "is ready",
    preStop: "runs its preStop hook",
    draining: "begins to shut down",
    gone: "exits",
  } as Readonly<Record<string, string>>,
  routes: (pods: readonly string[]) =>
    `The load balancer now routes to ${pods.join(", ") || "no pod"}`,
  lost: (reason: string) => `Requests are lost (${reason})`,
  stop: ". ",
};

const zh: typeof en = {
  phases: {
    starting: "启动",
    ready: "就绪",
    preStop: "开始执行 preStop 钩子",
    draining: "开始关闭",
    gone: "退出",
  },
  routes: (pods) =>
    `负载均衡器现在${pods.length > 0 ? `转发给 ${pods.join("、")}` : "没有可转发的 Pod"}`,
  lost: (reason) => `有请求丢失（${reason}）`,
  stop: "。",
};

const words = { en, zh };

export function hasLostRequest({ kind, detail }: TraceEvent): boolean {
  const losses = Object.keys(rolloutWords.en.losses);
  return kind === "state" && losses.some((loss) => Number(fieldsOf(detail)[loss]) > 0);
}

/** A pod's new phase, or the load balancer's lost requests and new routes. */
export function tellState(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const now = fieldsOf(state);
  const then = fieldsOf(before);
  const phase = say.phases[String(now.phase)];
  if (phase !== undefined) return now.phase === then.phase ? undefined : `${process} ${phase}`;

  const changes = Object.entries(rolloutWords[locale].losses)
    .filter(([loss]) => Number(now[loss]) > Number(then[loss] ?? 0))
    .map(([, reason]) => say.lost(reason));
  if (Array.isArray(now.routes) && String(now.routes) !== String(then.routes))
    changes.push(say.routes(now.routes.map(String)));
  return changes.join(say.stop) || undefined;
}
