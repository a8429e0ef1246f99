import type { KubernetesObject, OwnerReference } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { referencesOf, uidOf, versionOf } from "../../starter/objects";
import type { Context } from "../student";

const rules = {
  newest: {
    en: "The graph keeps the version of each UID that was set last, until that UID is deleted.",
    zh: "图里保存每个 UID 最后一次 set 的版本，直到这个 UID 被删除。",
  },
  dependents: {
    en: "dependentsOf returns each object whose newest version has a reference to the UID, once and in that version.",
    zh: "dependentsOf 返回最新版本引用了该 UID 的对象，每个只出现一次，并且是最新版本。",
  },
  owner: {
    en: "ownerOf returns the object with the reference's UID if its kind and name match, and it is cluster-scoped or in the dependent's namespace.",
    zh: "ownerOf 返回具有引用中 UID 的对象，前提是 kind 和名称都一致，并且它是集群级对象，或与依赖对象在同一个命名空间。",
  },
};

const identities = [
  { uid: "u1", kind: "Job", name: "web", namespace: "a" },
  { uid: "u10", kind: "Job", name: "web", namespace: "a" },
  { uid: "u1-0", kind: "Node", name: "web", namespace: undefined },
  { uid: "1", kind: "CronJob", name: "web-1", namespace: "a-b" },
];

const show = (object: KubernetesObject | undefined) =>
  object && `${uidOf(object)} at version ${versionOf(object)}`;

/** Stage 1: versions in any order, with repeated, circular and wrong references. */
export function graphSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const graph = new t.student.graph.OwnerGraph();
    const objects = new Map<string, KubernetesObject>();

    const someReference = (): OwnerReference => {
      const { uid, kind, name } = run.random.pick(identities);
      const other = run.pick(
        {},
        {},
        {},
        { name: "web-1" },
        { kind: "Job" },
        { apiVersion: "batch/v2" },
        { controller: true },
        { blockOwnerDeletion: true },
      );
      return { apiVersion: "v1", uid, kind, name, ...other };
    };

    while (run.next()) {
      const { kind, ...identity } = run.random.pick(identities);
      const { uid } = identity;

      if (run.chance(0.25)) {
        run.note(["delete", uid]);
        graph.delete(uid);
        objects.delete(uid);
      } else {
        const old = objects.get(uid)?.metadata?.ownerReferences ?? [];
        // A new version often has as many references as the old one, but not all of the same.
        const references =
          old.length > 1 && run.chance(0.6)
            ? old.map(() => run.random.pick(old))
            : run.list(0, 3, someReference);
        const ownerReferences = run.chance(0.15) ? undefined : references;
        const deletionTimestamp = run.chance(0.2) ? "2026-01-01T00:00:00Z" : undefined;
        const resourceVersion = String(run.pick(9, 10, 99, 100));
        const object = {
          apiVersion: "v1",
          kind,
          metadata: { ...identity, resourceVersion, ownerReferences, deletionTimestamp },
        };

        run.note([
          "set",
          {
            kind,
            ...identity,
            resourceVersion,
            owners: ownerReferences?.map((one) => one.uid),
            deletionTimestamp,
          },
        ]);
        graph.set(object);
        objects.set(uid, object);
      }

      const all = [...objects.values()];
      for (const one of identities) {
        run.check(
          rules.newest,
          ["get", one.uid],
          show(graph.get(one.uid)),
          show(objects.get(one.uid)),
        );
        const dependents = all.filter((object) =>
          referencesOf(object).some((reference) => reference.uid === one.uid),
        );
        const found = graph.dependentsOf(one.uid);
        run.check(
          rules.dependents,
          ["dependentsOf", one.uid],
          found.map(show).sort(),
          dependents.map(show).sort(),
        );
      }

      const reference = someReference();
      const { namespace } = run.random.pick(identities);
      const owner = objects.get(reference.uid);
      const isOwner =
        owner?.kind === reference.kind &&
        owner.metadata?.name === reference.name &&
        (owner.metadata.namespace ?? namespace) === namespace;
      const dependent = {
        kind: "Pod",
        metadata: { name: "a", uid: "other", namespace, ownerReferences: [reference] },
      };
      run.check(
        rules.owner,
        ["ownerOf", { namespace }, reference],
        show(graph.ownerOf(dependent, reference)),
        isOwner ? show(owner) : undefined,
      );
    }
  });
}
