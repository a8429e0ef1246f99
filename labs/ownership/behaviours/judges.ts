/** The invariants. Each judges one write by what is really on the server, whatever the cache showed. */
import { getControllerOf } from "@reconcile/api";
import type { KubernetesObject, OwnerReference } from "@reconcile/api";
import { activePods, replicasOf } from "../play/replica-set-loop";
import type { Judge, Write } from "../play/rig";
import { addressOf, type Store } from "../play/store";
import {
  finalizersOf,
  foregroundFinalizer,
  isTerminating,
  isWaiting,
  orphanFinalizer,
  referencesOf,
  uidOf,
} from "../starter/objects";

function missingFrom(from: KubernetesObject, other: KubernetesObject): OwnerReference[] {
  return referencesOf(from).filter(({ uid }) => !referencesOf(other).some((r) => r.uid === uid));
}

const judgeDeletion: Judge = ({ at, before = {} }, store) => {
  if (referencesOf(before).length === 0) {
    return {
      en: `Your collector deleted ${at}, which had no owner reference at that moment. Such an object is never garbage.`,
      zh: `你的回收器删除了 ${at}，而它当时没有任何属主引用。这样的对象永远不是垃圾。`,
    };
  }
  const owner = referencesOf(before)
    .map((reference) => store.ownerOf(before, reference))
    .find((one) => one && !isWaiting(one));
  return (
    owner && {
      en: `Your collector deleted ${at}, although its owner ${addressOf(owner)} existed on the server at that moment.`,
      zh: `你的回收器删除了 ${at}，而它的属主 ${addressOf(owner)} 当时在服务端仍然存在。`,
    }
  );
};

/** A patch that was computed from an old version undoes what others have written since. */
function judgeReferences(
  { at, before = {}, after = before }: Write,
  store: Store,
  ownUid?: string,
): ReturnType<Judge> {
  const dropped = missingFrom(before, after).find((reference) => {
    const owner = store.ownerOf(before, reference);
    return reference.uid !== ownUid && owner && !isTerminating(owner);
  });
  if (dropped) {
    return {
      en: `Your patch of ${at} removed its reference to ${dropped.kind}/${dropped.name}, which still owns it.`,
      zh: `你对 ${at} 的 patch 移除了指向 ${dropped.kind}/${dropped.name} 的引用，而它仍然是属主。`,
    };
  }
  const restored = missingFrom(after, before).find(({ uid }) => uid !== ownUid);
  return (
    restored && {
      en: `Your patch of ${at} gave it a reference to ${restored.kind}/${restored.name}, which it did not have on the server.`,
      zh: `你对 ${at} 的 patch 加上了指向 ${restored.kind}/${restored.name} 的引用，而服务端的对象原本没有这条引用。`,
    }
  );
}

const judgeFinalizers: Judge = ({ at, before = {}, after = {} }, store) => {
  for (const finalizer of finalizersOf(before)) {
    if (finalizersOf(after).includes(finalizer)) continue;
    if (!isTerminating(before) || ![foregroundFinalizer, orphanFinalizer].includes(finalizer)) {
      return {
        en: `Your patch removed the finalizer ${finalizer} from ${at}, which was not the collector's to remove.`,
        zh: `你的 patch 移除了 ${at} 的 finalizer ${finalizer}，它不该由回收器移除。`,
      };
    }
    const holds = ({ uid, blockOwnerDeletion }: OwnerReference) =>
      uid === uidOf(before) && (blockOwnerDeletion || finalizer === orphanFinalizer);
    const dependent = store.all().find((one) => referencesOf(one).some(holds));
    if (dependent) {
      return {
        en: `Your collector removed the finalizer ${finalizer} from ${at} too early: ${addressOf(dependent)} still had a reference to it.`,
        zh: `你的回收器过早移除了 ${at} 的 finalizer ${finalizer}：${addressOf(dependent)} 当时还引用着它。`,
      };
    }
  }
  return undefined;
};

export const judgeCollector: Judge = (write, store) =>
  write.verb === "DELETE"
    ? judgeDeletion(write, store)
    : (judgeReferences(write, store) ?? judgeFinalizers(write, store));

/** @param claimant the UID of the owner for which `claim` is running */
export const judgeClaims =
  (claimant: () => string): Judge =>
  (write, store) => {
    const { at, before = {}, after = before } = write;
    const controller = getControllerOf(after);
    if (controller && controller.uid !== getControllerOf(before)?.uid) {
      const owner = store.ownerOf(after, controller);
      if (!owner || isTerminating(owner)) {
        return {
          en: `You adopted ${at} for a ReplicaSet that had already been deleted. The garbage collector will now delete the pod.`,
          zh: `你替一个已被删除的 ReplicaSet 收养了 ${at}。接下来垃圾回收器会删掉这个 Pod。`,
        };
      }
    }
    return judgeReferences(write, store, claimant());
  };

export const judgeReplicas =
  (key: string): Judge =>
  ({ verb }, store) => {
    const set = store.get(key);
    const wanted = replicasOf(set);
    const count = activePods(store.all(), set).length;
    if (verb === "POST" ? count <= wanted : count >= wanted) return undefined;
    return verb === "POST"
      ? {
          en: `The controller created a pod too many: the ReplicaSet wants ${wanted}, and the server now has ${count}.`,
          zh: `控制器多创建了一个 Pod：ReplicaSet 期望 ${wanted} 个，服务端现在有 ${count} 个。`,
        }
      : {
          en: `The controller deleted a pod too many: the ReplicaSet wants ${wanted}, and the server now has ${count}.`,
          zh: `控制器多删除了一个 Pod：ReplicaSet 期望 ${wanted} 个，服务端现在只有 ${count} 个。`,
        };
  };
