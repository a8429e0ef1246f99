/** This file explains how the GitOps controller changed a field, or why it left the field alone. */
import { deepEqual, type KubernetesObject } from "@reconcile/api";
import { fieldManager } from "@/labs/server-side-apply/solution/gitops";
import type { Version } from "@/cluster/live/causes/facts";
import { previousOf } from "@/cluster/live/causes/ledger";
import type { ObjectSnapshot } from "../archive";
import { keyOf, type Path } from "../fields";
import type { Causes, PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, shortenText } from "../words";
import { recent } from "./control-plane";

type FieldSet = Readonly<Record<string, unknown>>;

/** The managers of a field. A list's item is found by its name. */
function managersOf({ metadata }: KubernetesObject, path: Path): string[] {
  const child = (set: unknown, key: string) =>
    (set as FieldSet | undefined)?.[`f:${key}`] ??
    (set as FieldSet | undefined)?.[`k:${JSON.stringify({ name: key })}`];
  // A set with children but without "." owns only those children.
  const isOwned = (set: unknown) =>
    !!set && (Object.keys(set).length === 0 || Object.hasOwn(set, "."));
  return (metadata?.managedFields ?? [])
    .filter(({ fieldsV1 }) => isOwned(path.map(keyOf).reduce<unknown>(child, fieldsV1)))
    .map(({ manager = "" }) => manager);
}

/** @param repository as the controller read it before it wrote `version` */
export function gitOpsCauses(
  builder: ExplanationBuilder,
  version: Version,
  repository: ObjectSnapshot,
  path: Path,
): Causes {
  const commit = builder.field(repository, ".data");
  const before = builder.item(previousOf(version));
  const after = builder.item(version);
  const field = path.join("");
  const label = builder.label(repository.tracked);
  const isDropped =
    before &&
    after &&
    deepEqual(managersOf(before.object, path), [fieldManager]) &&
    managersOf(after.object, path).length === 0;
  if (isDropped) {
    const text = say(
      `The GitOps controller was the only manager of \`${field}\`. When ${label} no longer had that field, server-side apply removed it.`,
      `GitOps 控制器是 \`${field}\` 唯一的管理者。${label} 里不再有这个字段之后，服务端应用就把它移除了。`,
    );
    return [builder.finding(text, { time: version.time, because: [commit], topic: "gitops" })];
  }
  const current = builder.at(repository.tracked);
  const failure = repository.tracked.notes?.findLast(
    ({ reason, lastTime }) =>
      reason === "SyncFailed" &&
      lastTime >= (current?.version.time ?? 0) &&
      builder.moment.time - lastTime < recent,
  );
  if (!current || !failure) return [commit];
  const message = shortenText(failure.message, 300);
  const text = say(
    `The GitOps controller cannot sync ${label}, so later changes there may not have been applied: ${message}`,
    `GitOps 控制器无法同步 ${label}，所以那里后来的修改可能还没有生效：${message}`,
  );
  const because = [builder.field(current, ".data")];
  return [commit, builder.finding(text, { tracked: current.tracked, because, topic: "gitops" })];
}

export function explainPrune(
  builder: ExplanationBuilder,
  { tracked, time }: Version,
  repository: ObjectSnapshot,
): PendingStep {
  const label = builder.label(tracked);
  const source = builder.label(repository.tracked);
  const text = say(
    `${source} no longer had ${label}, so the GitOps controller pruned it.`,
    `${source} 里不再有 ${label}，所以 GitOps 控制器把它清理掉了。`,
  );
  return builder.finding(text, {
    tracked,
    time,
    because: [builder.field(repository, ".data")],
    topic: "gitops",
  });
}
