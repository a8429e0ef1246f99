/** Why a pod does not get its volumes. */
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  VolumeAttachment,
} from "@reconcile/api";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { isReservedFor, mismatchOf } from "@/cluster/kubernetes/storage/volume-match";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatNames, say, verbatim } from "../words";
import { explainMissingObject } from "./missing";
import { noCause } from "./no-cause";
import { diagnoseNode } from "./nodes";

/** The field of the volume, and that of the claim, behind each mismatch. */
const compared: readonly (readonly [RegExp, string, string])[] = [
  [/too small/, ".spec.capacity.storage", ".spec.resources.requests.storage"],
  [/storageClassName/, ".spec.storageClassName", ".spec.storageClassName"],
  [/volumeMode/, ".spec.volumeMode", ".spec.volumeMode"],
  [/accessMode/, ".spec.accessModes", ".spec.accessModes"],
];

function mismatch(
  builder: ExplanationBuilder,
  volume: ObjectSnapshot<PersistentVolume>,
  claim: ObjectSnapshot<PersistentVolumeClaim>,
): PendingStep | undefined {
  const { tracked, object } = volume;
  const label = builder.label(tracked);
  const reference = object.spec?.claimRef;
  if (reference && !isReservedFor(object, claim.object)) {
    const holder = `${reference.namespace}/${reference.name}${reference.uid ? ` (uid ${reference.uid})` : ""}`;
    const text = say(
      `${label} is reserved for another claim: ${holder}.`,
      `${label} 已经保留给另一个 PVC：${holder}。`,
    );
    return builder.finding(text, {
      tracked,
      because: [builder.field(volume, ".spec.claimRef")],
      topic: "volumes",
    });
  }
  const reason = mismatchOf(object, claim.object);
  if (!reason) return undefined;
  const [, ofVolume, ofClaim] = compared.find(([pattern]) => pattern.test(reason)) ?? [];
  const because =
    ofVolume && ofClaim ? [builder.field(volume, ofVolume), builder.field(claim, ofClaim)] : [];
  const text = say(
    `${label} does not fit the claim: ${reason}.`,
    `${label} 不符合这个 PVC 的要求：${reason}。`,
  );
  return builder.finding(text, { tracked, because, topic: "volumes" });
}

export function diagnoseClaim(
  builder: ExplanationBuilder,
  claim: ObjectSnapshot<PersistentVolumeClaim>,
): PendingStep | undefined {
  const { tracked, object } = claim;
  if (object.status?.phase === "Bound") return undefined;
  const { volumeName } = object.spec ?? {};
  const storageClassName = storageClassOf(object);
  const volumes = builder
    .list<PersistentVolume>("persistentvolumes")
    .filter((one) =>
      volumeName ? one.tracked.name === volumeName : one.object.status?.phase !== "Bound",
    );
  const note = tracked.notes?.toSorted((a, b) => a.lastTime - b.lastTime).at(-1);
  const mismatches = volumes.slice(0, 4).flatMap((one) => mismatch(builder, one, claim) ?? []);
  const lacksClass = !builder.get("storage.k8s.io/storageclasses", "", storageClassName);
  const noClass = say(
    `No volume is provisioned for it, because ${storageClassName ? `there is no StorageClass "${storageClassName}"` : "it names no StorageClass"}.`,
    `不会为它创建新卷，因为${storageClassName ? `不存在名为“${storageClassName}”的 StorageClass` : "它没有指定 StorageClass"}。`,
  );
  const label = builder.label(tracked);
  const text = say(`${label} is not bound to a volume.`, `${label} 还没有绑定到卷。`);
  const because = [
    ...mismatches,
    lacksClass &&
      !volumeName &&
      builder.finding(noClass, {
        tracked,
        because: [builder.field(claim, ".spec.storageClassName")],
      }),
  ];
  const isExplained = because.some(Boolean);
  if (!isExplained) {
    because.push(
      note ? builder.finding(verbatim(note.message), { tracked }) : noCause(builder, claim),
    );
  }
  return builder.finding(text, {
    tracked,
    because,
    details: note && isExplained ? [verbatim(note.message)] : [],
    topic: "volumes",
  });
}

/** A volume that can be attached to one node at a time, and is attached to another. */
function attachedElsewhere(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  claim: ObjectSnapshot<PersistentVolumeClaim>,
): PendingStep | undefined {
  const { volumeName, accessModes = [] } = claim.object.spec ?? {};
  const node = pod.object.spec?.nodeName;
  const attachment = builder
    .list<VolumeAttachment>("storage.k8s.io/volumeattachments")
    .find(
      ({ object: { spec } }) =>
        spec?.source.persistentVolumeName === volumeName && spec?.nodeName !== node,
    );
  if (!node || !attachment || accessModes.some((mode) => mode.endsWith("Many"))) return undefined;
  const other = attachment.object.spec?.nodeName ?? "";
  const label = builder.label(claim.tracked);
  const problem = diagnoseNode(builder, other);
  const user = builder
    .list<Pod>("pods", claim.tracked.namespace)
    .filter(({ object }) => isActive(object) && object.spec?.nodeName === other)
    .find(({ object }) =>
      object.spec?.volumes?.some(
        (one) => one.persistentVolumeClaim?.claimName === claim.tracked.name,
      ),
    );
  if (user && !problem) {
    const first = builder.label(user.tracked);
    const second = builder.label(pod.tracked);
    const modes = formatNames(accessModes);
    const text = say(
      `${label} is ${modes}, so only one node can use its volume at a time. ${first} uses it on ${other}, and ${second} is on ${node}.`,
      `${label} 的访问模式是 ${modes}，它的卷同一时间只能被一个节点使用。${first} 正在 ${other} 上使用它，而 ${second} 在 ${node} 上。`,
    );
    const because = [builder.field(claim, ".spec.accessModes")];
    return builder.finding(text, { tracked: claim.tracked, because, topic: "volumes" });
  }
  const text = say(
    `The volume of ${label} is still attached to node ${other}, and only one node can use it at a time.`,
    `${label} 的卷仍然挂接在节点 ${other} 上，而它同一时间只能被一个节点使用。`,
  );
  const because = [problem ?? builder.creation(attachment.tracked)];
  return builder.finding(text, { tracked: attachment.tracked, because, topic: "lostNode" });
}

export function diagnoseClaims(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep[] {
  const { namespace } = pod.tracked;
  return (pod.object.spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    if (!persistentVolumeClaim) return [];
    const { claimName } = persistentVolumeClaim;
    const claim = builder.get<PersistentVolumeClaim>(
      "persistentvolumeclaims",
      namespace,
      claimName,
    );
    if (claim) return diagnoseClaim(builder, claim) ?? attachedElsewhere(builder, pod, claim) ?? [];
    const wanted = {
      kind: "PersistentVolumeClaim",
      resource: "persistentvolumeclaims",
      namespace,
      name: claimName,
    };
    return explainMissingObject(builder, wanted, builder.field(pod, `.spec.volumes[${name}]`));
  });
}
