import type { AdmissionAttributes, AdmissionPlugin, Pod } from "@reconcile/api";
import type * as DefaultTolerationSeconds from "@/labs/admission-chain/solution/default_toleration_seconds";
import type * as AdmissionChain from "@/labs/admission-chain/solution/admission_chain";
import type * as Rules from "@/labs/admission-chain/solution/rules";
import type * as FailurePolicy from "@/labs/admission-chain/solution/failure_policy";
import type * as Matcher from "@/labs/admission-chain/solution/matcher";
import type * as WebhookClient from "@/labs/admission-chain/solution/webhook_client";
import type * as MutatingWebhook from "@/labs/admission-chain/solution/mutating_webhook";
import type * as ValidatingWebhook from "@/labs/admission-chain/solution/validating_webhook";
import { at } from "@/cluster/basics/printers/column";
import type { Text, WrittenText } from "@/lib/contract/text";
import { listPods, podStatus } from "../objects";
import type { Marks } from "../picture";
import {
  code,
  codeList,
  countOf,
  highlight,
  nameWorkload,
  type ProbeContext,
  type Probes,
} from "../probe";
import { watchCalls, watchInstances, watchRejections, watchResults } from "../watch";

type Request = Readonly<AdmissionAttributes>;

const shown = {
  objects: [listPods(podStatus, at("Containers", ".spec.containers[*].name"))],
  picture: "cluster",
} as const;

const createsPod = ({ operation, resource, subresource, namespace }: Request): boolean =>
  operation === "CREATE" && resource.resource === "pods" && !subresource && namespace === "default";

const nameOf = ({ name, object }: Request): string =>
  name || !object ? code(name) : nameWorkload(object);

const roundOf = ({ reinvocation }: Request): number => (reinvocation?.isReinvoke ? 2 : 1);

const nameRound = (round: number): Text => ({ en: `round ${round}`, zh: `第 ${round} 轮` });

/** The pod is inside the API server. */
const markCheck = (note: WrittenText, isYes?: boolean): Marks => ({
  places: highlight("api", note, isYes),
});

const markAcceptance = (note: WrittenText = { en: "admitted", zh: "准入通过" }): Marks => ({
  ...markCheck(note, true),
  send: [{ from: "api", to: "etcd", label: "Pod" }],
});

const markRefusal = (note: WrittenText = { en: "refused", zh: "已拒绝" }): Marks => ({
  ...markCheck(note, false),
  send: [{ from: "api", to: "kubectl", label: { en: "error", zh: "错误" }, tone: "fail" }],
});

/** Reports how many plugins a chain calls for a new Deployment, in each of its two phases. */
function watchDeployments(
  chain: AdmissionChain.AdmissionChain,
  plugins: readonly AdmissionPlugin[],
  report: ProbeContext["report"],
): void {
  const called = new WeakMap<Request, number>();
  for (const call of ["admit", "validate"] as const) {
    for (const plugin of plugins)
      watchCalls(plugin, call, ([request]) => {
        called.set(request, (called.get(request) ?? 0) + 1);
      });
    watchCalls(chain, call, ([request]) => {
      if (request.operation !== "CREATE" || request.resource.resource !== "deployments") return;
      called.set(request, 0);
      const before = JSON.stringify(request.object);
      return () => {
        const count = called.get(request) ?? 0;
        const name = nameOf(request);
        const isSame = JSON.stringify(request.object) === before;
        const mutated = {
          en: `Passed the Deployment ${name} through ${countOf(count, "mutating plugin")}, which ${isSame ? "left it as it was" : "changed it"}.`,
          zh: `让 Deployment ${name} 依次经过 ${count} 个变更型插件，它${isSame ? "没有被修改" : "被修改了"}。`,
        };
        const validated = {
          isYes: true,
          en: `Asked ${countOf(count, "validating plugin")}, and admitted the Deployment.`,
          zh: `询问了 ${count} 个验证型插件，随后放行了 Deployment。`,
        };
        report({ call, isRoutine: true, ...(call === "admit" ? mutated : validated) });
      };
    });
  }
}

export const admission: Probes = {
  "admission-chain/default_toleration_seconds.ts": {
    objects: [listPods(at("Tolerations", ".spec.tolerations[*].key"))],
    picture: "cluster",
    attach(file: typeof DefaultTolerationSeconds, { report }) {
      watchInstances(file, "DefaultTolerationSeconds", (plugin) =>
        watchCalls(plugin, "admit", ([request]) => {
          if (!createsPod(request)) return undefined;
          const readTolerations = () => (request.object as Pod).spec?.tolerations ?? [];
          const before = readTolerations().map(({ key }) => key);
          const pod = nameOf(request);
          return () => {
            for (const { key = "", effect, tolerationSeconds = "∞" } of readTolerations()) {
              const isKept = before.includes(key);
              report({
                call: "admit",
                en: isKept
                  ? `Kept the toleration ${code(key)} of the pod ${pod}.`
                  : `Added a toleration to ${pod}: ${code(key)}, ${code(effect)}, for ${tolerationSeconds} seconds.`,
                zh: isKept
                  ? `保留了 Pod ${pod} 原有的容忍 ${code(key)}。`
                  : `给 ${pod} 加上了容忍 ${code(key)}，效果为 ${code(effect)}，时长 ${tolerationSeconds} 秒。`,
                marks: markCheck(`${isKept ? "" : "+ "}${key.split("/").at(-1)}`),
              });
            }
          };
        }),
      );
    },
  },
  "admission-chain/admission_chain.ts": {
    ...shown,
    attach(file: typeof AdmissionChain, { report }) {
      /** For each request, the latest round that has begun. */
      const rounds = new WeakMap<Request, number>();
      const watched = new WeakSet<AdmissionPlugin>();
      const watchPlugin = (plugin: AdmissionPlugin): void =>
        watchCalls(plugin, "admit", ([request]) => {
          if (!createsPod(request)) return undefined;
          const round = roundOf(request);
          if (round === 2 && rounds.get(request) !== 2)
            report({
              call: "admit",
              en: `Started a second round for ${nameOf(request)}.`,
              zh: `为 ${nameOf(request)} 开始了第二轮。`,
              marks: markCheck(nameRound(2)),
            });
          rounds.set(request, round);
          const before = JSON.stringify(request.object);
          return () => {
            if (JSON.stringify(request.object) === before) return;
            report({
              call: "admit",
              en: `In round ${round}, called ${code(plugin.name)}, which changed ${nameOf(request)}.`,
              zh: `第 ${round} 轮调用了 ${code(plugin.name)}，它修改了 ${nameOf(request)}。`,
              marks: markCheck(nameRound(round)),
            });
          };
        });
      watchInstances(file, "AdmissionChain", (chain, [plugins]) => {
        watchDeployments(chain, plugins, report);
        // A plugin without state serves every life of the API server.
        for (const plugin of plugins.filter((one) => !watched.has(one))) {
          watched.add(plugin);
          watchPlugin(plugin);
        }
        watchResults(chain, "validate", (_, [request]) => {
          if (!createsPod(request)) return;
          report({
            call: "validate",
            isYes: true,
            en: `Validated the finished pod ${nameOf(request)}, and admitted it.`,
            zh: `校验了最终的 Pod ${nameOf(request)}，准入通过。`,
            marks: markAcceptance(),
          });
        });
      });
    },
  },
  "admission-chain/rules.ts": {
    ...shown,
    attach(file: typeof Rules, { report }) {
      watchResults(file, "matchesRule", (isYes, [, request]) => {
        const { operation, resource, subresource, namespace } = request;
        if (namespace !== "default" || resource.resource === "events") return;
        const target = `${operation} ${resource.resource}${subresource && `/${subresource}`}`;
        report({
          call: "matchesRule",
          isYes,
          en: `The webhook's rule ${isYes ? "matches" : "doesn't match"} ${code(target)}.`,
          zh: `webhook 的规则${isYes ? "匹配" : "不匹配"} ${code(target)}。`,
          marks: isYes ? markCheck(target, true) : markCheck(target),
        });
      });
    },
  },
  "admission-chain/failure_policy.ts": {
    ...shown,
    attach(file: typeof FailurePolicy, { report }) {
      const failures = new WeakMap<object, Error>();
      const describe = (webhook: Parameters<typeof file.underFailurePolicy>[0], isYes: boolean) => {
        const failure = failures.get(webhook);
        failures.delete(webhook);
        if (!failure) return;
        const policy = webhook.failurePolicy ?? "Fail";
        const isDenial = failure.name === "StatusError";
        const name = code(webhook.name);
        const en = isDenial ? `${name} denied it` : `the call to ${name} failed`;
        const zh = isDenial ? `${name} 拒绝了请求` : `调用 ${name} 失败`;
        report({
          call: "underFailurePolicy",
          isYes,
          en: `${isYes ? "Let the request pass" : "Refused the request"} under the policy ${code(policy)}, after ${en}.`,
          zh: `${zh}。策略是 ${code(policy)}，${isYes ? "放行了请求" : "没有放行"}。`,
          marks: isYes ? markAcceptance(policy) : markRefusal(policy),
        });
      };
      watchCalls(file, "underFailurePolicy", (args) => {
        watchRejections(args, 2, (error) => failures.set(args[0], error));
        return () => describe(args[0], true);
      });
      watchRejections(file, "underFailurePolicy", (_, [webhook]) => describe(webhook, false));
    },
  },
  "admission-chain/matcher.ts": {
    ...shown,
    attach(file: typeof Matcher, { report }) {
      watchResults(file, "shouldCallHook", (invocation, [webhook, request]) => {
        if (!createsPod(request)) return;
        const isYes = invocation !== undefined;
        report({
          call: "shouldCallHook",
          isYes,
          en: `${isYes ? "Selected" : "Skipped"} the webhook ${code(webhook.name)} for ${nameOf(request)}.`,
          zh: `${nameOf(request)} ${isYes ? "需要" : "不需要"}调用 webhook ${code(webhook.name)}。`,
          marks: isYes
            ? markCheck({ en: "webhook selected", zh: "选中 webhook" }, true)
            : markCheck({ en: "webhook skipped", zh: "跳过 webhook" }),
        });
      });
    },
  },
  "admission-chain/webhook_client.ts": {
    ...shown,
    attach(file: typeof WebhookClient, { report }) {
      watchResults(file, "callWebhook", (_, [{ name }, , request]) =>
        report({
          call: "callWebhook",
          isYes: true,
          en: `Called ${code(name)}, and returned its approval of ${nameOf(request)}.`,
          zh: `调用了 ${code(name)}，返回了它对 ${nameOf(request)} 的许可。`,
          marks: markCheck({ en: "allowed", zh: "允许" }, true),
        }),
      );
      watchRejections(file, "callWebhook", ({ message }, [, , request]) =>
        report({
          call: "callWebhook",
          isYes: false,
          en: `Threw an error for ${nameOf(request)}: ${code(message)}`,
          zh: `为 ${nameOf(request)} 抛出了错误：${code(message)}`,
          marks: markRefusal(),
        }),
      );
    },
  },
  "admission-chain/mutating_webhook.ts": {
    ...shown,
    attach(file: typeof MutatingWebhook, { report }) {
      watchInstances(file, "MutatingAdmissionWebhook", (plugin) =>
        watchResults(plugin, "admit", (_, [request]) => {
          if (!createsPod(request)) return;
          const round = roundOf(request);
          const names = (request.object as Pod).spec?.containers.map(({ name }) => name) ?? [];
          const repeats = round === 1 && request.reinvocation?.shouldReinvoke;
          report({
            call: "admit",
            en: `After round ${round}, left ${nameOf(request)} with the containers ${codeList(names)}${repeats ? ", and asked for a second round" : ""}.`,
            zh: `第 ${round} 轮结束时，${nameOf(request)} 的容器是 ${codeList(names)}${repeats ? "，并要求再来一轮" : ""}。`,
            marks: markCheck(names.join(" + ")),
          });
        }),
      );
    },
  },
  "admission-chain/validating_webhook.ts": {
    ...shown,
    attach(file: typeof ValidatingWebhook, { report }) {
      watchInstances(file, "ValidatingAdmissionWebhook", (plugin) => {
        watchResults(plugin, "validate", (_, [request]) => {
          if (!createsPod(request)) return;
          report({
            call: "validate",
            isYes: true,
            en: `Accepted the pod ${nameOf(request)}.`,
            zh: `接受了 Pod ${nameOf(request)}。`,
            marks: markAcceptance(),
          });
        });
        watchRejections(plugin, "validate", ({ message }, [request]) =>
          report({
            call: "validate",
            isYes: false,
            en: `Refused ${nameOf(request)}: ${code(message)}`,
            zh: `拒绝了 ${nameOf(request)}：${code(message)}`,
            marks: markRefusal(),
          }),
        );
      });
    },
  },
};
