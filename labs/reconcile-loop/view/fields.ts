import type { Json } from "@/lib/sim";
import { clusterOf, controllerOf, happensOnce } from "./calls";

/** A state as flat fields, without the API server's revision and watches, which this lab does not teach. */
export function fieldsOf(process: string, state: Json): Json {
  if (process === "controller") {
    const { "last call": call, ...rest } = controllerOf(state);
    const { "now handling": handling, "waiting for onEvent": waiting = [] } = rest;
    const again = waiting.filter(
      (name, i) => happensOnce(name) && (name === handling || waiting.indexOf(name) < i),
    );
    const mail = { ...rest, ...(again.length > 0 && { repeated: [...new Set(again)] }) };
    if (!call) return mail;
    const { event, ...outcome } = call;
    return { ...mail, "last call": event, ...outcome };
  }
  const { requests = [], shows } = state as {
    readonly requests?: readonly string[];
    readonly shows?: { readonly "status.replicas"?: number | null } | null;
  };
  const cluster = clusterOf(state);
  if (!cluster) return { requests };
  const { desired, pods, deleted = [] } = cluster;
  const names = (some: typeof pods) => some.map(({ name }) => name);
  const groups = {
    "not ready": names(pods.filter(({ ready }) => ready === false)),
    ending: names(pods.filter(({ ending }) => ending)),
    deleted,
  };
  return {
    desired,
    pods: names(pods),
    ...Object.fromEntries(Object.entries(groups).filter(([, list]) => list.length > 0)),
    "status.replicas": shows?.["status.replicas"] ?? null,
    requests,
  };
}
