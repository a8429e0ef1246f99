/** This file explains how the GitOps controller changed a field, or why it left the field alone. */
import { deepEqual, type KubernetesObject } from "@reconcile/api";
import { fieldManager } from "@/labs/server-side-apply/solution/gitops";
import type { Version } from "@/cluster/live/causes/facts";
import { previousOf } from "@/cluster/live/causes/ledger";
import type { Item } from "../archive";
import { keyOf, type Path } from "../fields";
import type { Causes, Draft, Story } from "../story";
import { say, shortened } from "../words";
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
export function gitOpsCauses(story: Story, version: Version, repository: Item, path: Path): Causes {
  const commit = story.field(repository, ".data");
  const [before, after] = [story.item(previousOf(version)), story.item(version)];
  const [field, label] = [path.join(""), story.label(repository.of)];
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
    return [story.finding(text, { time: version.time, because: [commit], topic: "gitops" })];
  }
  const current = story.at(repository.of);
  const failure = repository.of.notes?.findLast(
    ({ reason, lastTime }) =>
      reason === "SyncFailed" &&
      lastTime >= (current?.version.time ?? 0) &&
      story.moment.time - lastTime < recent,
  );
  if (!current || !failure) return [commit];
  const message = shortened(failure.message, 300);
  const text = say(
    `The GitOps controller cannot sync ${label}, so later changes there may not have been applied: ${message}`,
    `GitOps 控制器无法同步 ${label}，所以那里后来的修改可能还没有生效：${message}`,
  );
  const because = [story.field(current, ".data")];
  return [commit, story.finding(text, { of: current.of, because, topic: "gitops" })];
}

export function pruned(story: Story, { of, time }: Version, repository: Item): Draft {
  const [label, source] = [story.label(of), story.label(repository.of)];
  const text = say(
    `${source} no longer had ${label}, so the GitOps controller pruned it.`,
    `${source} 里不再有 ${label}，所以 GitOps 控制器把它清理掉了。`,
  );
  return story.finding(text, {
    of,
    time,
    because: [story.field(repository, ".data")],
    topic: "gitops",
  });
}
