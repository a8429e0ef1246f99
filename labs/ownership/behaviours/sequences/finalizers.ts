import type { OwnerReference } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { referenceTo } from "../../play/store";
import { finalizersOf, referencesOf, uidOf } from "../../starter/objects";
import { held } from "../scene";
import type { Context } from "../student";
import { endOf, Server, showReferences, someFlags } from "../direct-server";

const rules = {
  detaches: {
    en: "Every dependent loses its reference to this owner, and keeps its other references. One that is gone is skipped.",
    zh: "每个依赖对象都去掉指向该属主的引用，保留其他引用。已消失的依赖对象直接跳过。",
  },
  last: {
    en: "The orphan finalizer is removed only after all dependents have been detached.",
    zh: "所有依赖对象都解除关系之后，才能移除 orphan finalizer。",
  },
  blocks: {
    en: "The foreground finalizer stays if, and only if, a dependent's reference to this owner has blockOwnerDeletion: true.",
    zh: "当且仅当某个依赖对象指向该属主的引用带有 blockOwnerDeletion: true 时，前台删除的 finalizer 才保留。",
  },
  only: {
    en: "The collector removes its own finalizer, and only that one.",
    zh: "回收器移除自己的 finalizer，且只移除这一个。",
  },
};

const at = "ReplicaSet/web";

/** Stage 3: each step gives a terminating owner a dependent, which the graph may show out of date. */
export function finalizerSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const server = new Server();
    const { store } = server;
    const graph = new t.student.graph.OwnerGraph();
    const isOrphaning = run.cycle(true, false);
    const [own, other] = isOrphaning
      ? ["orphan", "foregroundDeletion"]
      : ["foregroundDeletion", "foregroundDeletion/x"];
    const finalizers = [`example.com/${own}`, other].toSpliced(run.random.int(0, 2), 0, own);
    const metadata = { finalizers, deletionTimestamp: "2026-01-01T00:00:00Z" };
    const owner = store.create(at, [], metadata);
    graph.set(owner);
    run.noteValue("owner", { uid: uidOf(owner), finalizers });
    const namesake = { ...referenceTo(owner), uid: `${uidOf(owner)}0` };

    const expected = new Map<string, OwnerReference[]>();
    let isBlocked = false;

    while (run.next()) {
      const address = `Pod/p${run.taken.length}`;
      const flags =
        isOrphaning || run.chance(0.35) ? someFlags(run) : run.pick({}, { controller: true });
      const others = run
        .pick([], [namesake], [{ ...namesake, kind: "Job", blockOwnerDeletion: false }])
        .map((one) => ({ ...one }));
      const references = others.toSpliced(run.pick(0, 1), 0, referenceTo(owner, flags));
      const fate = isOrphaning
        ? run.pick("unchanged", "terminating", "gone", "adopted")
        : run.pick("unchanged", "terminating");
      run.noteValue(address, {
        ownerReferences: references.map(({ apiVersion: _, ...rest }) => rest),
        state: fate,
      });
      graph.set(
        store.create(address, references, fate === "terminating" ? { ...metadata, ...held } : {}),
      );
      isBlocked ||= "blockOwnerDeletion" in flags && flags.blockOwnerDeletion === true;
      if (fate === "gone") store.delete(address);
      else expected.set(address, others);

      if (fate === "adopted") {
        others.push({ ...namesake, kind: "Node", uid: "new" } as (typeof others)[number]);
        store.addOwner(address, others.at(-1)!);
      }
    }

    if (!isOrphaning) {
      await t.student.finalizers.finishForeground(owner, graph, server.api);
      const left = finalizersOf(store.get(at));
      run.check(
        left.includes(own) === isBlocked ? rules.only : rules.blocks,
        "finishForeground()",
        left,
        finalizers.filter((one) => isBlocked || one !== own),
      );
      return;
    }
    const attached = () =>
      [...expected.keys()].filter((address) =>
        referencesOf(store.get(address)).some(({ uid }) => uid === uidOf(owner)),
      );

    server.after = (request) => {
      if (request.at === at) {
        run.check(
          rules.last,
          { en: "the dependents that still had a reference", zh: "仍带有引用的依赖对象" },
          attached(),
          [],
        );
      }
    };

    await endOf(t.student.finalizers.finishOrphaning(owner, graph, server.api));
    if (finalizersOf(store.get(at)).includes(own)) {
      run.note({
        en: "The finalizer is still there, so finishOrphaning is called again with a current graph",
        zh: "finalizer 还在，图更新之后再次调用 finishOrphaning",
      });

      for (const address of expected.keys()) graph.set(store.get(address));
      await endOf(t.student.finalizers.finishOrphaning(owner, graph, server.api));
    }

    for (const [address, references] of expected) {
      run.check(
        rules.detaches,
        address,
        showReferences(referencesOf(store.get(address))),
        showReferences(references),
      );
    }
    run.check(
      rules.only,
      "finishOrphaning()",
      finalizersOf(store.get(at)),
      finalizers.filter((one) => one !== own),
    );
  });
}
