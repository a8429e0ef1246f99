import type { Pod, StatefulSet, StatefulSetSpec } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { isReady, newSet } from "../play/fixtures";
import { nameOf, revisionLabel, type IsAvailable, type Step } from "../starter/objects";

/**
 * Makes a pod from a text such as `db-2 Ready v2`. A `Terminating` pod is still ready, and a
 * `JustReady` one has not been ready for `minReadySeconds`.
 */
export function podFrom(text: string): Pod {
  const [name, state = "Ready", revision = "v1"] = text.split(" ");
  const ended = /^(Failed|Succeeded)/.exec(state)?.[0] as "Failed" | "Succeeded" | undefined;
  const ready = ["Ready", "JustReady", "Terminating"].includes(state);
  return {
    metadata: {
      name,
      labels: { [revisionLabel]: revision },
      ...(state.endsWith("Terminating") && { deletionTimestamp: "2026-01-01T00:00:00Z" }),
    },
    status: {
      phase: ended ?? "Running",
      conditions: [{ type: "Ready", status: ready ? "True" : "False" }],
    },
  };
}

export interface Situation {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  readonly isAvailable: IsAvailable;
  /** The situation in words, for a failure message. */
  readonly text: Text;
}

/** @param pods texts for {@link podFrom}, separated by commas */
export function situation(spec: Partial<StatefulSetSpec>, pods: string): Situation {
  const texts = pods.split(", ").filter(Boolean);
  const early = texts.filter((one) => one.includes("JustReady")).map((one) => one.split(" ")[0]);
  const objects = texts.map(podFrom);
  const settings = JSON.stringify(spec).replaceAll('"', "").replace(/[:,]/g, "$& ");
  return {
    set: frozen(newSet(spec)),
    // The order is neither ascending nor descending.
    pods: frozen([...objects.slice(1), ...objects.slice(0, 1)]),
    isAvailable: (pod) => isReady(pod) && !early.includes(nameOf(pod)),
    text: {
      en: `The spec is \`${settings}\`, and the pods are: ${pods || "none"}.`,
      zh: `spec 为 \`${settings}\`，现有的 Pod：${pods || "无"}。`,
    },
  };
}

export const requestsOf = ({ create, remove }: Step): string[] =>
  [
    ...create.map((ordinal) => `create db-${ordinal}`),
    ...remove.map((pod) => `delete ${nameOf(pod)}`),
  ].sort();
