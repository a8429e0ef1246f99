/** Why the members of a gang wait for each other. */
import type { Pod } from "@reconcile/api";
import { gangLabel, gangOf, isLeaving, minCountLabel } from "@/labs/gpus/starter/objects";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, formatNames, say } from "../words";
import { refusalFor } from "./control-plane";

/** `isShort` means that too few members exist, so that the nodes don't matter yet. */
export function diagnoseGang(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): { readonly step: PendingStep; readonly isShort: boolean } | undefined {
  const gang = gangOf(pod.object);
  if (!gang) return undefined;
  const { key, minCount } = gang;
  const members = builder
    .list<Pod>("pods", pod.tracked.namespace)
    .filter(({ object }) => gangOf(object)?.key === key && !isLeaving(object));
  const labelOf = (name: string) => builder.field(pod, `.metadata.labels[${name}]`);
  const extras = { tracked: pod.tracked, topic: "devices" } as const;
  if (members.length < minCount) {
    const text = say(
      `Its gang ${key} starts only with ${formatCount(minCount, "pod")}, and has ${members.length}.`,
      `它所在的 gang ${key} 要凑齐 ${minCount} 个 Pod 才能启动，而现在只有 ${members.length} 个。`,
    );
    const because = [refusalFor(builder, builder.topOwner(pod)) || labelOf(minCountLabel)];
    return { step: builder.finding(text, { ...extras, because }), isShort: true };
  }
  const owners = new Set(
    members.map((one) => builder.topOwner(one).tracked).filter(({ kind }) => kind !== "Pod"),
  );
  const names = formatNames([...owners].map((one) => builder.label(one)));
  const text =
    owners.size > 1
      ? say(
          `The gang ${key} has pods of several workloads (${names}), so any ${minCount} of those pods can start without the others.`,
          `gang ${key} 里有多个工作负载的 Pod（${names}），其中任意 ${minCount} 个都可以不等其他 Pod 就启动。`,
        )
      : say(
          `Its gang ${key} starts only if ${formatCount(minCount, "pod")} fit at once.`,
          `它所在的 gang ${key} 只有在 ${minCount} 个 Pod 能同时放下时才会启动。`,
        );
  const because = [owners.size > 1 && labelOf(gangLabel)];
  return { step: builder.finding(text, { ...extras, because }), isShort: false };
}
