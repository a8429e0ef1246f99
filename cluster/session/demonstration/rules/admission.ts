import type { AdmissionAttributes, AdmissionPlugin, Toleration } from "@reconcile/api";
import { matchesRule } from "@/labs/admission-chain/solution/rules";
import { say } from "@/cluster/tools/why/words";
import { code, type Violation } from "../probe";
import { watchCalls, watchRejections, watchResults } from "../watch";

type Request = Readonly<AdmissionAttributes>;
export type Phase = "admit" | "validate";

interface PluginCall {
  readonly plugin: AdmissionPlugin;
  readonly phase: Phase;
  /** Whether the previous plugin had finished when this one was called. */
  readonly isInTurn: boolean;
  outcome?: "accepted" | "refused";
}

/** Judges a chain by the calls that its plugins get. */
export class ChainJudge {
  readonly #plugins: readonly AdmissionPlugin[];
  /** For each request, the calls in its current phase. */
  readonly #calls = new WeakMap<Request, PluginCall[]>();
  /** Each plugin and operation for which `handles` has said no. */
  readonly #declined = new Set<string>();

  constructor(plugins: readonly AdmissionPlugin[]) {
    this.#plugins = [...plugins];
    for (const plugin of plugins) {
      watchResults(plugin, "handles", (handles, [operation]) => {
        if (!handles) this.#declined.add(`${plugin.name} ${operation}`);
      });
      for (const phase of ["admit", "validate"] as const) this.#watchPlugin(plugin, phase);
    }
  }

  beginPhase(request: Request): void {
    this.#calls.set(request, []);
  }

  countCalls(request: Request, phase: Phase): number {
    return this.#calls.get(request)?.filter((call) => call.phase === phase).length ?? 0;
  }

  /** Judges a phase that has let its request pass. */
  judgePhase(request: Request, phase: Phase): Violation {
    const calls = this.#calls.get(request) ?? [];
    if (calls.some((call) => call.phase !== phase)) {
      return say(
        "All changes come before any validation. Otherwise a plugin accepts an object that is then changed.",
        "全部修改完成之后才能开始校验，否则通过校验的对象还可能被改动。",
      );
    }
    const refusal = calls.find(({ outcome }) => outcome === "refused");
    if (refusal) {
      return say(
        `${code(refusal.plugin.name)} refused the request, which must end it.`,
        `${code(refusal.plugin.name)} 拒绝了这个请求，准入链不能再放行。`,
      );
    }
    if (calls.some(({ outcome, isInTurn }) => !outcome || (phase === "admit" && !isInTurn))) {
      return say(
        "The chain must wait for each plugin before it continues.",
        "准入链必须等一个插件执行完，才能继续。",
      );
    }
    return this.#judgeRounds(request, phase, calls);
  }

  #judgeRounds(request: Request, phase: Phase, calls: readonly PluginCall[]): Violation {
    const due = this.#plugins.filter(
      (plugin) => plugin[phase] && !this.#declined.has(`${plugin.name} ${request.operation}`),
    );
    const called = calls.map(({ plugin }) => plugin).filter((plugin) => due.includes(plugin));
    const missed = due.find((plugin, index) => called[index] !== plugin);
    if (missed) {
      return say(
        `Each plugin that handles the request is called, in the list's order. ${code(missed.name)} missed its turn.`,
        `处理这种请求的插件都要按列表顺序调用，但轮到 ${code(missed.name)} 时没有调用它。`,
      );
    }
    const needsRound = phase === "admit" && request.reinvocation?.shouldReinvoke;
    if (!needsRound || called.length > due.length) return undefined;
    return say(
      "A plugin has asked for a second round, so that the others see its change.",
      "有插件要求再来一轮，好让其他插件看到它的修改，这一轮不能省。",
    );
  }

  #watchPlugin(plugin: AdmissionPlugin, phase: Phase): void {
    watchCalls(plugin, phase, ([request]) => {
      const calls = this.#calls.get(request);
      const isInTurn = calls?.every(({ outcome }) => outcome) ?? true;
      const call: PluginCall = { plugin, phase, isInTurn };
      calls?.push(call);
      return () => void (call.outcome = "accepted");
    });
    watchRejections(plugin, phase, (_, [request]) => {
      const call = this.#calls.get(request)?.findLast((one) => one.plugin === plugin);
      if (call) call.outcome = "refused";
    });
  }
}

const sameToleration = (one: Toleration, other: Toleration): boolean =>
  (["key", "operator", "value", "effect", "tolerationSeconds"] as const).every(
    (field) => (one[field] ?? "") === (other[field] ?? ""),
  );

export const includesToleration = (list: readonly Toleration[], one: Toleration): boolean =>
  list.some((other) => sameToleration(one, other));

export const tolerationRule = say(
  "A pod keeps its own tolerations. Unless those cover `not-ready` and `unreachable`, it gets one for each, with `Exists`, `NoExecute` and 300 seconds.",
  "Pod 原有的容忍要保留。`not-ready` 和 `unreachable` 缺哪个就补哪个，取值为 `Exists`、`NoExecute` 和 300 秒。",
);

/** @param isDenial whether the webhook answered with a denial, instead of failing to answer */
export function judgeFailure(hasPassed: boolean, policy: string, isDenial: boolean): Violation {
  if (hasPassed === (policy === "Ignore" && !isDenial)) return undefined;
  return say(
    "A failed call lets the request pass only under `Ignore`. A denial never does.",
    "只有策略是 `Ignore` 时，调用失败才放行；webhook 明确拒绝的请求一律不放行。",
  );
}

export function judgeMatch(hasMatched: boolean, args: Parameters<typeof matchesRule>): Violation {
  if (hasMatched === matchesRule(...args)) return undefined;
  return say(
    "A rule matches if it names the request's operation, group, version, resource and subresource, and has its scope. `*` names any.",
    "请求的操作、组、版本、资源、子资源和作用域都符合规则，才算匹配。`*` 表示任意值。",
  );
}
