/** Why the API server refused a request, or was slow to serve it. */
import {
  labelSelectorAsSelector,
  type Pod,
  type PodDisruptionBudget,
  type Status,
} from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { componentOf } from "../components";
import { parsePath } from "../fields";
import type { Exchange } from "@/cluster/live/causes/facts";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, shortenText } from "../words";
import { accessCauses } from "./access";
import { admissionCauses } from "./admission";
import { faultsAt, outageAt } from "./control-plane";
import { explainMissingObject } from "./missing";
import { listOverload } from "./overload";
import { diagnosePod } from "./pods";
import { diagnoseBudget } from "./workloads";

/** A request that takes longer than this many ms has waited for something. */
const slowRequestMs = 200;

export function statusIn({
  error = "",
}: Pick<Exchange, "error">): Pick<Status, "message" | "details"> {
  try {
    return JSON.parse(error) as Status;
  } catch {
    // The text may have been shortened, or may not be from the server.
    return {
      message: /"message":"((?:\\.|[^"\\])*)/.exec(error)?.[1]?.replaceAll('\\"', '"') ?? error,
    };
  }
}

function conflictCauses(builder: ExplanationBuilder, exchange: Exchange): Causes {
  const { target, revision } = exchange.request;
  const { message = "", details } = statusIn(exchange);
  const name = target.name || details?.name || "";
  const item = builder.at(builder.ledger.find({ ...target, name }), revision);
  if (!item) return [];
  if (message.includes("already exists")) return [builder.creation(item.tracked)];
  const fields = (details?.causes ?? []).flatMap(({ field = "" }) =>
    parsePath(field) ? [parsePath(field)!] : [],
  );
  if (fields.length > 0) return fields.slice(0, 4).map((field) => builder.field(item, field));
  const sentVersion = /resourceVersion"?: ?["']?(\d+)/.exec(exchange.body ?? "")?.[1];
  if (!sentVersion) return [];
  const label = builder.label(item.tracked);
  const text = say(
    `The request was valid only for version ${sentVersion} of ${label}, because it had that \`resourceVersion\`. The object was at version ${item.version.revision}.`,
    `请求里带有 \`resourceVersion\`，所以只对 ${label} 的版本 ${sentVersion} 有效，而对象当时已经是版本 ${item.version.revision}。`,
  );
  return [
    builder.finding(text, {
      tracked: item.tracked,
      because: [builder.bareWrite(item.version)],
      topic: "apiErrors",
    }),
  ];
}

function evictionCauses(builder: ExplanationBuilder, { request: { target } }: Exchange): Causes {
  const labels = builder.last(builder.ledger.find(target))?.object.metadata?.labels ?? {};
  const budgets = builder
    .list<PodDisruptionBudget>("policy/poddisruptionbudgets", target.namespace)
    .filter(({ object }) => labelSelectorAsSelector(object.spec?.selector).matches(labels));
  if (budgets.length <= 1) return budgets.map((one) => diagnoseBudget(builder, one));
  const names = budgets.map(({ tracked }) => builder.label(tracked)).join(", ");
  const text = say(
    `A pod can be evicted only if at most one budget selects it, and these all do: ${names}.`,
    `只有至多被一个 PDB 选中的 Pod 才能被驱逐，而这些 PDB 都选中了它：${names}。`,
  );
  return [
    builder.finding(text, {
      because: budgets.map((one) => builder.field(one, ".spec.selector")),
      topic: "budgets",
    }),
  ];
}

/** Explains the status 429. @param load what kept the server busy */
export function explainThrottledRequest(
  builder: ExplanationBuilder,
  load: Causes,
  level?: string,
): PendingStep {
  const text = say(
    `API Priority and Fairness turned the request away, because ${level ?? "its priority level"} had no free seat, and the request could not wait for one.`,
    `${level ? `${level} ` : "请求所属的优先级"}没有空闲的席位，请求也无法继续排队，所以被 API 优先级和公平性机制拒绝了。`,
  );
  const unknown = say(
    "The cluster has no record of the requests that held the seats.",
    "集群没有记录是哪些请求占用了席位。",
  );
  const because = load.some(Boolean) ? load : [builder.unknown(unknown)];
  return builder.finding(text, { because, topic: "flowControl" });
}

/** The response's headers name the FlowSchema and the priority level that the request was given. */
function congestionCauses(
  builder: ExplanationBuilder,
  { request, status, endedAt, lists, flowSchemaUid, priorityLevelUid }: Exchange,
): Causes {
  const faults = (kind: string) =>
    faultsAt(builder, request.time, [kind]).map((one) => builder.fault(one));
  const floods = faults("flood");
  const otherCauses =
    floods.length > 0 ? [] : [...faults("slow-disk"), listOverload(builder, lists, endedAt)];
  if (floods.length === 0 && status !== 429) return otherCauses;
  const [schema, level] = [flowSchemaUid, priorityLevelUid].map((uid) =>
    builder.at(builder.ledger.withUid(uid), request.revision),
  );
  if (floods.length === 0)
    return [explainThrottledRequest(builder, otherCauses, level && builder.label(level.tracked))];
  if (!schema || !level) return floods;
  const schemaLabel = builder.label(schema.tracked);
  const levelLabel = builder.label(level.tracked);
  const text = say(
    `${schemaLabel} put the request into ${levelLabel} while the server was flooded.`,
    `服务器正受到冲击，而 ${schemaLabel} 把这个请求归入了 ${levelLabel}。`,
  );
  const fields = [
    builder.field(schema, ".spec.rules"),
    builder.field(schema, ".spec.priorityLevelConfiguration"),
  ];
  return [
    builder.finding(text, {
      tracked: schema.tracked,
      because: [...floods, ...fields],
      topic: "flowControl",
    }),
  ];
}

/** Undefined unless the object has been deleted, or is in another namespace. */
function notFoundCauses(
  builder: ExplanationBuilder,
  { request: { target } }: Exchange,
): Causes | undefined {
  const former = builder.ledger.find(target);
  if (former) return [builder.deletion(former) ?? builder.creation(former)];
  const [namesake] = builder.list(target.resource, undefined, target.name);
  return namesake && [explainMissingObject(builder, { ...target, kind: namesake.tracked.kind })];
}

/** Undefined if the response's message says all there is to say. */
function causesOf(
  builder: ExplanationBuilder,
  exchange: Exchange,
  message: string,
): Causes | undefined {
  const { status, request, endedAt, user } = exchange;
  const admission = admissionCauses(builder, exchange, message);
  if (admission) return admission;
  if (/disruption ?budget/i.test(message)) return evictionCauses(builder, exchange);
  const pod =
    /waiting to start|container not found|not have a host/.test(message) &&
    builder.at<Pod>(builder.ledger.find(request.target));
  if (pod) return [diagnosePod(builder, pod)];
  if (status === undefined || status >= 500 || status === 429) {
    const outage = outageAt(builder, request.time) ?? outageAt(builder, endedAt);
    return outage ? [outage] : congestionCauses(builder, exchange);
  }
  if (status === 409) return conflictCauses(builder, exchange);
  if (status === 403)
    return user && message.includes(" cannot ") ? accessCauses(builder, exchange) : undefined;
  if (status === 404) return notFoundCauses(builder, exchange);
  if (status >= 400) return undefined;
  if (endedAt - request.time > slowRequestMs) return congestionCauses(builder, exchange);
  if (request.target.resource.endsWith("accessreviews")) {
    const text = say(
      "The answer to an access review is not recorded. Run the command itself with `--as`, and ask about that request.",
      "权限查询的结果不会被记录。请加上 `--as` 运行那条命令本身，再询问那个请求。",
    );
    return [builder.unknown(text, endedAt)];
  }
  return user && request.target.resource ? accessCauses(builder, exchange) : undefined;
}

function outcomeOf({ status, request, endedAt }: Exchange, message: string): Text {
  if (status === undefined)
    return say(`It got no response: ${message}`, `没有得到响应：${message}`);
  if (status >= 400) {
    return say(
      `The API server refused it (${status}): ${message}`,
      `API Server 拒绝了请求（${status}）：${message}`,
    );
  }
  const ms = Math.round(endedAt - request.time);
  return say(
    `The API server accepted it after ${ms} ms.`,
    `API Server 在 ${ms} 毫秒后接受了请求。`,
  );
}

export function explainExchange(builder: ExplanationBuilder, exchange: Exchange): PendingStep {
  const { request, endedAt } = exchange;
  const { origin, method, target } = request;
  const { message = "" } = statusIn(exchange);
  const { name } = componentOf(request);
  const targetName = [target.resource.split("/").at(-1), target.name].filter(Boolean).join("/");
  const verb =
    method === "POST"
      ? say("create", "创建")
      : method === "DELETE"
        ? say("delete", "删除")
        : say("update", "更新");
  const attempt = origin
    ? say(`${name.en} ran \`${origin.command}\`.`, `${name.zh}运行了 \`${origin.command}\`。`)
    : say(
        `${name.en} tried to ${verb.en} ${targetName}.`,
        `${name.zh}尝试${verb.zh} ${targetName}。`,
      );
  const outcome = outcomeOf(exchange, shortenText(message.replace(/\s+/g, " "), 400));
  const step = builder.action(
    endedAt,
    request,
    say(`${attempt.en} ${outcome.en}`, attempt.zh + outcome.zh),
    { topic: "apiErrors" },
  );
  // A webhook can refuse the very pod that would serve it, so a chain can lead back here.
  const because = builder.visitOnce(exchange)
    ? builder.during(request, () => causesOf(builder, exchange, message))
    : undefined;
  if (!because || because.some(Boolean)) return builder.link(step, because ?? []);
  const unknown = say(
    "What caused this response was not recorded.",
    "导致这个响应的原因没有被记录。",
  );
  return builder.link(step, [builder.unknown(unknown, endedAt)]);
}
