import type { Clock, Json, ListOptions, Pod, Random } from "@reconcile/api";

/** The annotation that tells the agent how to parse a pod's logs. */
export const formatAnnotation = "logs.example.com/format";

/** Everything that the log agent and its informer read from a cached pod. */
export function fieldsInUse({ metadata, spec, status }: Pod) {
  return {
    name: metadata?.name,
    namespace: metadata?.namespace,
    uid: metadata?.uid,
    resourceVersion: metadata?.resourceVersion,
    labels: metadata?.labels,
    format: metadata?.annotations?.[formatAnnotation],
    containers: spec?.containers.map(({ name }) => name),
    phase: status?.phase,
  };
}

export interface ReporterOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the agent's current status, as a new object each time. This sends no request. */
  readonly read: () => Json;
  /** Sends one request to the API server. Returns whether it succeeded. */
  readonly write: (status: Json) => boolean;
}

/** The next request, and how many ms to wait before sending it. */
export interface Call {
  readonly after: number;
  readonly verb: "list" | "watch";
  readonly options: ListOptions;
}

/** How a request ended. `closed` is a watch that reached its timeout. */
export type Result =
  | { readonly kind: "listed"; readonly resourceVersion: string }
  | { readonly kind: "closed" }
  | { readonly kind: "failed"; readonly error: unknown };

export interface RetryPolicy {
  /** How many ms to wait after a failure. `now` is in ms too. */
  delay(error: unknown, now: number): number;
}
