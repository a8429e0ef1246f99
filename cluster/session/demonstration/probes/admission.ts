import type { AdmissionAttributes, AdmissionPlugin, Pod, Toleration } from "@reconcile/api";
import * as DefaultTolerationSeconds from "@/labs/admission-chain/solution/default_toleration_seconds";
import type * as AdmissionChain from "@/labs/admission-chain/solution/admission_chain";
import type * as Rules from "@/labs/admission-chain/solution/rules";
import type * as FailurePolicy from "@/labs/admission-chain/solution/failure_policy";
import type * as Matcher from "@/labs/admission-chain/solution/matcher";
import type * as WebhookClient from "@/labs/admission-chain/solution/webhook_client";
import type * as MutatingWebhook from "@/labs/admission-chain/solution/mutating_webhook";
import type * as ValidatingWebhook from "@/labs/admission-chain/solution/validating_webhook";
import { at } from "@/cluster/basics/printers/columns";
import type { Text, WrittenText } from "@/lib/contract/text";
import { listPods, podStatus } from "../objects";
import type { Marks } from "../picture";
import {
  code,
  codeList,
  countOf,
  highlight,
  nameWorkload,
  type Finding,
  type Probes,
} from "../probe";
import {
  ChainJudge,
  includesToleration,
  judgeFailure,
  judgeMatch,
  tolerationRule,
  type Phase,
} from "../rules/admission";
import { onceForEach, watchCalls, watchInstances, watchRejections, watchResults } from "../watch";

type Request = Readonly<AdmissionAttributes>;

const shown = {
  objects: [listPods(podStatus, at("Containers", ".spec.containers[*].name"))],
  picture: "cluster",
} as const;

const createsPod = ({ operation, resource, subresource, namespace }: Request): boolean =>
  operation === "CREATE" && resource.resource === "pods" && !subresource && namespace === "default";

const createsDeployment = ({ operation, resource }: Request): boolean =>
  operation === "CREATE" && resource.resource === "deployments";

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

/** Describes a phase of the chain that has let a new Deployment or pod pass. */
function describePhase(call: Phase, request: Request, count: number, isSame: boolean): Finding {
  const isPod = createsPod(request);
  const name = nameOf(request);
  const kind = isPod ? "Pod" : "Deployment";
  if (call === "admit") {
    return {
      call,
      isRoutine: true,
      en: `Passed the ${kind} ${name} through ${countOf(count, "mutating plugin")}, which ${isSame ? "left it as it was" : "changed it"}.`,
      zh: `${kind} ${name} 依次经过了 ${count} 个变更型插件，${isSame ? "内容没有变化" : "内容有改动"}。`,
      marks: markCheck(nameRound(roundOf(request))),
    };
  }
  const admitted = { call, isYes: true, marks: markAcceptance() };
  return isPod
    ? {
        ...admitted,
        en: `Validated the finished pod ${name}, and admitted it.`,
        zh: `校验了最终的 Pod ${name}，准入通过。`,
      }
    : {
        ...admitted,
        isRoutine: true,
        en: `Asked ${countOf(count, "validating plugin")}, and admitted the Deployment.`,
        zh: `询问了 ${count} 个验证型插件，随后放行了 Deployment。`,
      };
}

const readTolerations = ({ object }: Request): readonly Toleration[] =>
  (object as Pod).spec?.tolerations ?? [];

/** Describes each toleration that a pod has after the plugin, and each that it should have. */
function describeTolerations(request: Request, own: Request, expected: Request): Finding[] {
  const pod = nameOf(request);
  const actual = readTolerations(request);
  const present = actual.map((toleration): Finding => {
    const { key = "", effect, tolerationSeconds = "∞" } = toleration;
    const isKept = includesToleration(readTolerations(own), toleration);
    const isRight = includesToleration(readTolerations(expected), toleration);
    return {
      call: "admit",
      violation: isRight ? undefined : tolerationRule,
      en: isKept
        ? `Kept the toleration ${code(key)} of the pod ${pod}.`
        : `Added a toleration to ${pod}: ${code(key)}, ${code(effect)}, for ${tolerationSeconds} seconds.`,
      zh: isKept
        ? `保留了 Pod ${pod} 原有的容忍 ${code(key)}。`
        : `给 ${pod} 加上了容忍 ${code(key)}，效果为 ${code(effect)}，时长 ${tolerationSeconds} 秒。`,
      marks: markCheck(`${isKept ? "" : "+ "}${key.split("/").at(-1)}`),
    };
  });
  const missing = readTolerations(expected)
    .filter(({ key }) => !actual.some((toleration) => toleration.key === key))
    .map(({ key = "" }) => ({
      call: "admit",
      violation: tolerationRule,
      en: `Left the pod ${pod} without the toleration ${code(key)}.`,
      zh: `Pod ${pod} 最终缺少容忍 ${code(key)}。`,
      marks: markCheck(`− ${key.split("/").at(-1)}`),
    }));
  return [...present, ...missing];
}

const copyRequest = (request: Request): AdmissionAttributes => ({
  ...request,
  object: JSON.parse(JSON.stringify(request.object)) as Pod,
});

export const admission: Probes = {
  "admission-chain/default_toleration_seconds.ts": {
    objects: [listPods(at("Tolerations", ".spec.tolerations[*].key"))],
    picture: "cluster",
    attach(file: typeof DefaultTolerationSeconds, { report }) {
      watchInstances(file, "DefaultTolerationSeconds", (plugin) =>
        watchCalls(plugin, "admit", ([request]) => {
          if (!createsPod(request)) return undefined;
          const own = copyRequest(request);
          const expected = copyRequest(request);
          // The reference makes its change before it returns its promise.
          void new DefaultTolerationSeconds.DefaultTolerationSeconds().admit(expected);
          return () => describeTolerations(request, own, expected).forEach(report);
        }),
      );
    },
  },
  "admission-chain/admission_chain.ts": {
    ...shown,
    attach(file: typeof AdmissionChain, { report }) {
      /** For each request, the latest round that has begun. */
      const rounds = new WeakMap<Request, number>();
      // A plugin without state serves every life of the API server.
      const watchPlugin = onceForEach((plugin: AdmissionPlugin) =>
        watchCalls(plugin, "admit", ([request]) => {
          if (!createsPod(request)) return undefined;
          const round = roundOf(request);
          if (round === 2 && rounds.get(request) !== 2) {
            report({
              call: "admit",
              en: `Started a second round for ${nameOf(request)}.`,
              zh: `为 ${nameOf(request)} 开始了第二轮。`,
              marks: markCheck(nameRound(2)),
            });
          }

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
        }),
      );
      let latestJudge: ChainJudge;

      const watchChain = (chain: AdmissionChain.AdmissionChain, judge: ChainJudge): void => {
        for (const call of ["admit", "validate"] as const) {
          watchCalls(chain, call, ([request]) => {
            if (!createsPod(request) && !createsDeployment(request)) return undefined;
            judge.beginPhase(request);
            const before = JSON.stringify(request.object);
            return () => {
              const isSame = JSON.stringify(request.object) === before;
              const finding = describePhase(call, request, judge.countCalls(request, call), isSame);
              report({ ...finding, violation: judge.judgePhase(request, call) });
            };
          });
        }
      };

      watchInstances(
        file,
        "AdmissionChain",
        (chain) => watchChain(chain, latestJudge),
        // A chain may ask its plugins which operations they handle while it is constructed.
        ([plugins]) => {
          latestJudge = new ChainJudge(plugins);
          plugins.forEach(watchPlugin);
        },
      );
    },
  },
  "admission-chain/rules.ts": {
    ...shown,
    attach(file: typeof Rules, { report }) {
      watchResults(file, "matchesRule", (isYes, args) => {
        const { operation, resource, subresource, namespace } = args[1];
        if (namespace !== "default" || resource.resource === "events") return;
        const target = `${operation} ${resource.resource}${subresource && `/${subresource}`}`;
        report({
          call: "matchesRule",
          isYes,
          violation: judgeMatch(isYes, args),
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
          violation: judgeFailure(isYes, policy, isDenial),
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
