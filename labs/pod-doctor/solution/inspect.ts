import type { Event, Pod } from "@reconcile/api";
import { diagnose } from "./diagnose";
import type { Affected, Finding } from "./diagnosis";
import { quote, timeOf } from "./events";
import { createErrors, recognize } from "./patterns";

interface Located extends Affected {
  readonly node?: string | undefined;
}

/**
 * Stage 6. Returns the cluster's problems, the most widespread first. `events` covers all kinds of
 * objects, in any order.
 */
export function inspect(pods: readonly Pod[], events: readonly Event[]): Finding[] {
  const sorted = events
    .map((event) => ({ event, time: timeOf(event) }))
    .sort((a, b) => a.time - b.time)
    .map(({ event }) => event);
  const index = groupBy(
    sorted,
    ({ involvedObject: { namespace = "default", kind, name } }) => `${namespace}/${kind}/${name}`,
  );

  const diagnosed = pods.map((pod): Located => {
    const { namespace = "default", name, uid } = pod.metadata ?? {};
    const named = index.get(`${namespace}/Pod/${name}`) ?? [];
    // The kubelet reports a static pod's events under its own UID, not the mirror pod's.
    const uids = [undefined, uid, pod.metadata?.annotations?.["kubernetes.io/config.mirror"]];
    const own = named.filter((event) => !uid || uids.includes(event.involvedObject.uid));
    return {
      name: `${namespace}/${name}`,
      node: pod.spec?.nodeName,
      diagnosis: diagnose(pod, own),
    };
  });
  const broken = diagnosed.filter(({ diagnosis }) => diagnosis.cause !== "none");
  const groups = groupBy(
    [...broken, ...blockedControllers(index)],
    ({ diagnosis }) => `${diagnosis.cause} ${diagnosis.object ?? ""}`,
  );
  return [...groups.values()].sort((a, b) => b.length - a.length).map(toFinding);
}

function blockedControllers(index: ReadonlyMap<string, readonly Event[]>): Located[] {
  return [...index].flatMap(([name, events]): Located[] => {
    const attempts = events.filter(
      ({ reason }) => reason === "FailedCreate" || reason === "SuccessfulCreate",
    );
    const last = attempts.at(-1);
    if (last?.reason !== "FailedCreate") return [];
    const evidence = quote(last);
    return [
      { name, diagnosis: recognize(createErrors, evidence) ?? { cause: "unknown", evidence } },
    ];
  });
}

function toFinding(affected: [Located, ...Located[]]): Finding {
  const [{ diagnosis, node }] = affected;
  const sameNode = affected.length > 1 && affected.every((other) => other.node === node);
  return {
    cause: diagnosis.cause,
    object: diagnosis.object,
    node: sameNode ? node : undefined,
    affected,
  };
}

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
