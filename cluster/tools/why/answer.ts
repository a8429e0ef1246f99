import type { Text } from "@/lib/contract/text";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { isNamed, type Resource } from "../kubectl/api";
import { urlOf } from "./diagnose/visits";
import { explainField, explainObject, explainRequest, historyOf } from "./explain";
import type { Question, WhyResult } from "./explanation";
import { parsePath } from "./fields";
import type { CauseRecorder } from "@/cluster/live/causes/cause-recorder";
import { hasFailed, isSlow, type TrackedObject } from "@/cluster/live/causes/facts";
import { exists } from "@/cluster/live/causes/ledger";
import { ExplanationBuilder } from "./explanation-builder";
import { closestFirst, formatNames, questionLine, say } from "./words";

export interface Sources {
  readonly live: LiveCluster;
  readonly causes: CauseRecorder;
  readonly bundle: ClusterBundle;
  /** What kubectl's discovery has found. Asking the API server would change the run. */
  readonly resources: readonly Resource[];
}

const unanswerable = (text: Text): WhyResult => ({ refusal: "unanswerable", text });

/** The recorded objects of a type. A custom resource may be newer than kubectl's discovery, so its kind and its plural count too. */
export function objectsOfType(
  { causes, resources }: Omit<Sources, "live" | "bundle">,
  type: string,
): TrackedObject[] {
  const discovered = resources.find((one) => isNamed(one, type));
  const path = discovered && [discovered.group, discovered.name].filter(Boolean).join("/");
  const word = type.toLowerCase().split(".")[0];
  return causes.ledger
    .all()
    .filter(({ resource, kind }) =>
      path ? resource === path : [kind.toLowerCase(), resource.split("/").at(-1)].includes(word),
    );
}

function answerAboutRequest(sources: Sources, text: string): WhyResult {
  const { live, causes, bundle } = sources;
  const builder = new ExplanationBuilder(live, causes, bundle, "default");
  // A request with a `reply` was sent to a Service or a pod. The others are kubectl's calls of the API
  // server.
  const requests = [...causes.requests.values()].map(
    (one) => ("reply" in one && one.lastFailure) || one,
  );
  const candidates = requests.map((request) =>
    "reply" in request
      ? {
          request,
          name: `${urlOf(request)} ${causes.ledger.withUid(request.from)?.name ?? ""}`,
          hasFailed: hasFailed(request),
          actor: request.from ? "pod" : "terminal",
        }
      : {
          request,
          name: request.request.origin?.command ?? "",
          actor: request.request.origin?.actor,
          hasFailed:
            request.error !== undefined &&
            (request.status !== 404 || request.request.method === "GET"),
        },
  );
  const matching = candidates.filter(({ name }) =>
    text.split(" ").every((word) => name.includes(word)),
  );
  const failed = matching.filter((one) => one.hasFailed);
  // If the asker's last command failed, the question is not about what pods have sent since then.
  const lastCommand = matching.findLast(({ actor }) => actor === "you");
  const found = lastCommand?.hasFailed
    ? failed.findLast(({ actor }) => actor === "you" || actor === "terminal")
    : (failed.at(-1) ??
      matching.findLast(({ request }) => "reply" in request && isSlow(request)) ??
      // The command that made a pod send a request has the same words as that request.
      (text ? (matching.findLast(({ actor }) => actor === "pod") ?? matching.at(-1)) : undefined));
  const question = questionLine({ about: "request", text });
  if (found) return { explanation: explainRequest(builder, question, found.request) };
  return unanswerable(
    text
      ? say(`No recent command or URL contains "${text}".`, `最近的命令和 URL 里都没有“${text}”。`)
      : say("No recent request has failed.", "最近没有失败的请求。"),
  );
}

/** @param recorded the objects of the question's type, in all namespaces */
function describeMissingRecord(
  builder: ExplanationBuilder,
  { type, name, namespace }: Extract<Question, { about: "object" }>,
  recorded: readonly TrackedObject[],
): Text {
  const elsewhere = formatNames(
    recorded.filter((one) => one.name === name).map((one) => builder.label(one)),
  );
  if (elsewhere) {
    return say(
      `There is no record of ${type}/${name} in the namespace ${namespace}. Another namespace has one: ${elsewhere}`,
      `命名空间 ${namespace} 里没有 ${type}/${name} 的记录，别的命名空间里有：${elsewhere}`,
    );
  }
  const partialMatches = recorded.filter((one) => one.name.includes(name));
  const inNamespace = recorded.filter(
    (one) => exists(one) && (one.namespace || namespace) === namespace,
  );
  const labels = (partialMatches.length > 0 ? partialMatches : inNamespace).map((one) =>
    builder.label(one),
  );
  const names = formatNames(closestFirst(name, labels));
  return say(
    `There is no record of ${type}/${name}. It never existed, or was deleted so long ago that its history has been dropped.${names && ` There are records of: ${names}`}`,
    `没有 ${type}/${name} 的记录：它从未存在过，或者删除得太早，历史已被丢弃。${names && `有记录的是：${names}`}`,
  );
}

export function answer(sources: Sources, question: Question): WhyResult {
  if (question.about === "request") return answerAboutRequest(sources, question.text);
  const { type, name, namespace, field, isHistory } = question;
  const builder = new ExplanationBuilder(sources.live, sources.causes, sources.bundle, namespace);
  const ofType = objectsOfType(sources, type);
  const isInNamespace = (one: TrackedObject) => !one.namespace || one.namespace === namespace;
  const tracked = ofType.findLast((one) => one.name === name && isInNamespace(one));
  if (!tracked) return unanswerable(describeMissingRecord(builder, question, ofType));
  const line = questionLine(question);
  if (isHistory) return { explanation: historyOf(builder, line, tracked) };
  if (field === undefined) return { explanation: explainObject(builder, line, tracked) };
  const path = parsePath(field);
  if (path) return { explanation: explainField(builder, line, tracked, path) };
  return unanswerable(
    say(
      `"${field}" is not a field. Write it like .spec.replicas or .spec.containers[0].image`,
      `“${field}”不是字段路径。请写成 .spec.replicas 或 .spec.containers[0].image 的形式。`,
    ),
  );
}
