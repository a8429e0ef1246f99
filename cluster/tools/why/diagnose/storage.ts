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
import type { Item } from "../archive";
import type { Draft, Story } from "../story";
import { listed, say, verbatim } from "../words";
import { missing } from "./missing";
import { noCause } from "./no-cause";
import { nodeTrouble } from "./nodes";

/** The field of the volume, and that of the claim, behind each mismatch. */
const compared: readonly (readonly [RegExp, string, string])[] = [
  [/too small/, ".spec.capacity.storage", ".spec.resources.requests.storage"],
  [/storageClassName/, ".spec.storageClassName", ".spec.storageClassName"],
  [/volumeMode/, ".spec.volumeMode", ".spec.volumeMode"],
  [/accessMode/, ".spec.accessModes", ".spec.accessModes"],
];

function mismatch(
  story: Story,
  volume: Item<PersistentVolume>,
  claim: Item<PersistentVolumeClaim>,
): Draft | undefined {
  const { of, object } = volume;
  const label = story.label(of);
  const reference = object.spec?.claimRef;
  if (reference && !isReservedFor(object, claim.object)) {
    const holder = `${reference.namespace}/${reference.name}${reference.uid ? ` (uid ${reference.uid})` : ""}`;
    const text = say(
      `${label} is reserved for another claim: ${holder}.`,
      `${label} 已经保留给另一个 PVC：${holder}。`,
    );
    return story.finding(text, {
      of,
      because: [story.field(volume, ".spec.claimRef")],
      topic: "volumes",
    });
  }
  const reason = mismatchOf(object, claim.object);
  if (!reason) return undefined;
  const [, ofVolume, ofClaim] = compared.find(([pattern]) => pattern.test(reason)) ?? [];
  const because =
    ofVolume && ofClaim ? [story.field(volume, ofVolume), story.field(claim, ofClaim)] : [];
  const text = say(
    `${label} does not fit the claim: ${reason}.`,
    `${label} 不符合这个 PVC 的要求：${reason}。`,
  );
  return story.finding(text, { of, because, topic: "volumes" });
}

export function claimTrouble(story: Story, claim: Item<PersistentVolumeClaim>): Draft | undefined {
  const { of, object } = claim;
  if (object.status?.phase === "Bound") return undefined;
  const { volumeName } = object.spec ?? {};
  const storageClassName = storageClassOf(object);
  const volumes = story
    .list<PersistentVolume>("persistentvolumes")
    .filter((one) =>
      volumeName ? one.of.name === volumeName : one.object.status?.phase !== "Bound",
    );
  const note = of.notes?.toSorted((a, b) => a.lastTime - b.lastTime).at(-1);
  const mismatches = volumes.slice(0, 4).flatMap((one) => mismatch(story, one, claim) ?? []);
  const lacksClass = !story.get("storage.k8s.io/storageclasses", "", storageClassName);
  const noClass = say(
    `No volume is provisioned for it, because ${storageClassName ? `there is no StorageClass "${storageClassName}"` : "it names no StorageClass"}.`,
    `不会为它创建新卷，因为${storageClassName ? `不存在名为“${storageClassName}”的 StorageClass` : "它没有指定 StorageClass"}。`,
  );
  const label = story.label(of);
  const text = say(`${label} is not bound to a volume.`, `${label} 还没有绑定到卷。`);
  const because = [
    ...mismatches,
    lacksClass &&
      !volumeName &&
      story.finding(noClass, { of, because: [story.field(claim, ".spec.storageClassName")] }),
  ];
  const isExplained = because.some(Boolean);
  if (!isExplained)
    because.push(note ? story.finding(verbatim(note.message), { of }) : noCause(story, claim));
  return story.finding(text, {
    of,
    because,
    details: note && isExplained ? [verbatim(note.message)] : [],
    topic: "volumes",
  });
}

/** A volume that can be attached to one node at a time, and is attached to another. */
function attachedElsewhere(
  story: Story,
  pod: Item<Pod>,
  claim: Item<PersistentVolumeClaim>,
): Draft | undefined {
  const { volumeName, accessModes = [] } = claim.object.spec ?? {};
  const node = pod.object.spec?.nodeName;
  const attachment = story
    .list<VolumeAttachment>("storage.k8s.io/volumeattachments")
    .find(
      ({ object: { spec } }) =>
        spec?.source.persistentVolumeName === volumeName && spec?.nodeName !== node,
    );
  if (!node || !attachment || accessModes.some((mode) => mode.endsWith("Many"))) return undefined;
  const other = attachment.object.spec?.nodeName ?? "";
  const label = story.label(claim.of);
  const trouble = nodeTrouble(story, other);
  const user = story
    .list<Pod>("pods", claim.of.namespace)
    .filter(({ object }) => isActive(object) && object.spec?.nodeName === other)
    .find(({ object }) =>
      object.spec?.volumes?.some((one) => one.persistentVolumeClaim?.claimName === claim.of.name),
    );
  if (user && !trouble) {
    const [first, second, modes] = [story.label(user.of), story.label(pod.of), listed(accessModes)];
    const text = say(
      `${label} is ${modes}, so only one node can use its volume at a time. ${first} uses it on ${other}, and ${second} is on ${node}.`,
      `${label} 的访问模式是 ${modes}，它的卷同一时间只能被一个节点使用。${first} 正在 ${other} 上使用它，而 ${second} 在 ${node} 上。`,
    );
    const because = [story.field(claim, ".spec.accessModes")];
    return story.finding(text, { of: claim.of, because, topic: "volumes" });
  }
  const text = say(
    `The volume of ${label} is still attached to node ${other}, and only one node can use it at a time.`,
    `${label} 的卷仍然挂接在节点 ${other} 上，而它同一时间只能被一个节点使用。`,
  );
  const because = [trouble ?? story.creation(attachment.of)];
  return story.finding(text, { of: attachment.of, because, topic: "lostNode" });
}

export function claimsTrouble(story: Story, pod: Item<Pod>): Draft[] {
  const { namespace } = pod.of;
  return (pod.object.spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim }) => {
    if (!persistentVolumeClaim) return [];
    const { claimName } = persistentVolumeClaim;
    const claim = story.get<PersistentVolumeClaim>("persistentvolumeclaims", namespace, claimName);
    if (claim) return claimTrouble(story, claim) ?? attachedElsewhere(story, pod, claim) ?? [];
    const wanted = {
      kind: "PersistentVolumeClaim",
      resource: "persistentvolumeclaims",
      namespace,
      name: claimName,
    };
    return missing(story, wanted, story.field(pod, `.spec.volumes[${name}]`));
  });
}
