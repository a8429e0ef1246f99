import type {
  Deployment,
  DeploymentSpec,
  IntOrString,
  PodTemplateSpec,
  ReplicaSet,
} from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Text } from "@/lib/contract/text";
import { imageOf, shownSet } from "../play/rollout";
import {
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  revisionAnnotation,
  sizeOf,
} from "../starter/objects";
import { hashLabel } from "../starter/templates";
import type { Context } from "./student";

export function template(image: string, labels = {}): PodTemplateSpec {
  return {
    metadata: { labels: { app: "web", ...labels } },
    spec: { containers: [{ name: "web", image }] },
  };
}

export function web(
  replicas: number,
  maxSurge: IntOrString = 1,
  maxUnavailable: IntOrString = 0,
  more: Partial<DeploymentSpec> = {},
): Deployment & { spec: DeploymentSpec } {
  const strategy = { type: "RollingUpdate", rollingUpdate: { maxSurge, maxUnavailable } } as const;
  return {
    metadata: { name: "web" },
    spec: {
      replicas,
      selector: { matchLabels: { app: "web" } },
      template: template("v1"),
      strategy,
      ...more,
    },
  };
}

export const recreate = { strategy: { type: "Recreate" } } as const;

interface SetOptions {
  readonly available?: number;
  /** `status.replicas`, which lags behind the size. */
  readonly pods?: number;
  readonly revision?: number;
  /** The annotations `desired-replicas` and `max-replicas`. */
  readonly scaledFor?: readonly [number, number];
}

/** The ReplicaSet of the image `v<version>`. Lower versions are older. */
export function set(
  version: number,
  replicas: number,
  { available = replicas, pods = replicas, revision = version, scaledFor }: SetOptions = {},
): ReplicaSet {
  const annotations = {
    [revisionAnnotation]: String(revision),
    ...(scaledFor && {
      [desiredReplicasAnnotation]: String(scaledFor[0]),
      [maxReplicasAnnotation]: String(scaledFor[1]),
    }),
  };
  return {
    metadata: {
      name: `web-v${version}`,
      creationTimestamp: timestamp(version * 1000),
      generation: 1,
      annotations,
    },
    spec: {
      replicas,
      selector: {},
      template: template(`v${version}`, { [hashLabel]: `h${version}` }),
    },
    status: {
      replicas: pods,
      readyReplicas: pods,
      availableReplicas: available,
      observedGeneration: 1,
    },
  };
}

/** Sizes by image. Later entries replace earlier ones. */
export function sizes(sets: readonly ReplicaSet[]): Record<string, number> {
  return Object.fromEntries(sets.map((each) => [imageOf(each), sizeOf(each)]));
}

/** Runs one decision about sizes, and shows the ReplicaSets before and after it if it is wrong. */
export function expectSizes(
  t: Context,
  deployment: Deployment,
  sets: readonly ReplicaSet[],
  decide: () => readonly ReplicaSet[],
  expected: Record<string, number>,
  note: Text = { en: "", zh: "" },
): void {
  const before = sets.map(shownSet);
  const after = { ...sizes(sets), ...sizes(unchanged(t, [deployment, sets], decide)) };
  if (before.every(({ image }) => after[image] === expected[image])) return;
  const sim = t.sim();
  sim.spawn("deployment", () => ({}));
  sim.state("deployment", {
    desired: sizeOf(deployment),
    sets: before.map((each) => ({ ...each, size: `${each.size} → ${after[each.image]}` })),
  });
  const { en, zh } = describe(deployment, before);
  t.expect(after, { en: en + note.en, zh: zh + note.zh }).toEqual(expected);
}

/** Fails if the call modifies objects that belong to the controller's cache. */
export function unchanged<T>(t: Context, cached: unknown, call: () => T): T {
  const before = JSON.stringify(cached);
  const result = call();
  if (JSON.stringify(cached) !== before) {
    t.fail({
      en: "Your code modified its arguments. They belong to the controller's cache: use resized() or deepCopy().",
      zh: "你的代码修改了传入的对象。它们属于控制器的缓存，请使用 resized() 或 deepCopy()。",
    });
  }
  return result;
}

function describe({ spec }: Deployment, sets: readonly ReturnType<typeof shownSet>[]): Text {
  const limits = spec?.strategy?.rollingUpdate;
  const settings = [
    `replicas ${spec?.replicas}`,
    ...(limits
      ? [`maxSurge ${limits.maxSurge}`, `maxUnavailable ${limits.maxUnavailable}`]
      : ["Recreate"]),
  ];
  return {
    en: `The next ReplicaSet sizes are wrong. The settings are ${settings.join(", ")}. Currently, ${sets.map(({ image, size, available }) => `${image} has ${size} (${available} available)`).join(", ")}`,
    zh: `下一步的副本数不对。配置为 ${settings.join("、")}；当前 ${sets.map(({ image, size, available }) => `${image} 有 ${size} 个（可用 ${available} 个）`).join("，")}`,
  };
}
