import type { DeleteOptions, KubernetesObject, OwnerReference } from "@reconcile/api";
import { sequences, type Sequence, type SequencePlan } from "@/labs/world/testing/sequences";
import { referenceTo, type Store } from "../../play/store";
import { isTerminating, isWaiting, policyOf, referencesOf, uidOf } from "../../starter/objects";
import { foreground, held, orphan } from "../scene";
import type { Context } from "../student";
import { endOf, Server, showReferences, someFlags } from "../direct-server";

const rules = {
  arrives: {
    en: "The table must hold when each write arrives, so every write needs the object's latest version as a precondition.",
    zh: "每个写请求到达时表格都必须成立，所以每次写入都要以对象的最新版本作为前置条件。",
  },
  nothing: {
    en: "collect writes nothing if the object has no references, or all of its owners exist. A terminating owner still exists, unless it is waiting.",
    zh: "对象没有引用，或所有属主都存在时，collect 不写入。正在删除的属主仍然算存在，除非它处于等待状态。",
  },
  prunes: {
    en: "If some owners exist, collect removes the references to all those that are gone, and leaves the others as they are.",
    zh: "还有属主存在时，collect 移除所有指向已消失属主的引用，其余保持原样。",
  },
  deletes: {
    en: "collect deletes an object whose owners are all gone on the server.",
    zh: "对象的所有属主在服务端都已消失时，collect 应删除它。",
  },
  policy: {
    en: "The policy is Foreground if the object has a waiting owner and dependents in the graph. Otherwise it comes from policyOf.",
    zh: "对象有等待中的属主，且在图里有依赖对象时，策略是 Foreground；否则取 policyOf 的返回值。",
  },
  cycle: {
    en: "All references are unblocked before the deletion if, and only if, the object has a waiting owner and a waiting dependent.",
    zh: "当且仅当对象既有等待中的属主，又有等待中的依赖对象时，才在删除之前解除所有引用的阻塞。",
  },
};

const at = "ConfigMap/item";
const fates = [
  "exists",
  "gone",
  "gone",
  "replaced",
  "terminating",
  "orphaning",
  "finalizer",
] as const;
type Fate = (typeof fates)[number] | "waiting" | "succeeded";

const fateTexts: Record<Fate, readonly [en: string, zh: string]> = {
  exists: ["exists", "存在"],
  gone: ["is gone", "已消失"],
  replaced: ["has been replaced", "已被同名对象取代"],
  succeeded: [
    "has been replaced by an object that is waiting",
    "已被一个处于等待状态的同名对象取代",
  ],
  terminating: ["is terminating", "正在删除"],
  orphaning: ["is being deleted with Orphan", "正以 Orphan 策略删除"],
  finalizer: [
    "has the foreground finalizer, but is not terminating",
    "带有前台删除的 finalizer，但没有在删除",
  ],
  waiting: ["is waiting", "处于等待状态"],
};

/** Creates an owner, leads it to its fate, and returns it as it was at first. */
function createOwner(store: Store, address: string, fate: Fate): KubernetesObject {
  const owner = store.create(
    address,
    [],
    fate === "terminating"
      ? held
      : fate === "finalizer"
        ? { finalizers: ["foregroundDeletion"] }
        : {},
  );
  if (fate === "waiting" || fate === "orphaning")
    store.delete(address, fate === "waiting" ? foreground : orphan);
  else if (fate === "gone" || fate === "replaced" || fate === "succeeded" || fate === "terminating")
    store.delete(address);
  if (fate === "replaced" || fate === "succeeded") store.create(address);
  if (fate === "succeeded") store.delete(address, foreground);
  return owner;
}

/** Stages 2 and 3: each step gives an object an owner. Then it is collected, while a user may change it. */
export function collectSequences(
  t: Context,
  plan: SequencePlan,
  withWaiting: boolean,
): Promise<void> {
  return sequences(t, plan, async (run) => {
    const server = new Server();
    const { store } = server;
    const graph = new t.student.graph.OwnerGraph();
    const finalizers = run.pick([], [], ["orphan"], ["foregroundDeletion"]);
    const below = withWaiting
      ? run.pick(
          [],
          ["exists"],
          ["terminating", "finalizer"],
          ["waiting"],
          ["exists", "waiting"],
          ["exists", "waiting"],
        )
      : run.pick([], ["exists"]);
    const change = run.cycle("adopt", undefined, "adopt", "replace", undefined);
    /** A user changes the object after the first read, before the first write, or after that write. */
    const moment = withWaiting
      ? run.cycle("written", "writing", "written", "read")
      : run.cycle("read", "writing");
    const isDoomed = run.chance(withWaiting ? 0.7 : 0.35);

    const references: OwnerReference[] = [];

    const addresses = ["Deployment/web", "ReplicaSet/web", "Node/web", "Deployment/web-1"];
    for (const count = run.random.int(1, 3); references.length < count && run.next();) {
      const [address = ""] = addresses.splice(run.random.int(0, addresses.length - 1), 1);
      const fate =
        withWaiting && run.chance(0.45)
          ? "waiting"
          : isDoomed
            ? run.pick("gone", withWaiting ? "succeeded" : "replaced")
            : run.random.pick(fates);
      const owner = createOwner(store, address, fate);
      const flags = {
        ...someFlags(run),
        ...(references.every(({ controller }) => !controller) &&
          run.chance(0.4) && { controller: true }),
      };
      references.push(referenceTo(owner, flags));

      const isShared = fate === "replaced" && !isDoomed && run.chance(0.5);
      if (isShared) references.push(referenceTo(store.get(address)));
      // The graph may still show an owner as it was at first.
      if (references.length > 1 && run.chance(0.5)) graph.set(owner);
      const [en, zh] = fateTexts[fate];
      const details = `\`${JSON.stringify(flags)}\``;
      run.note({
        en: `The owner ${address} ${en}${isShared ? ", and its successor is an owner too" : ""}: ${details}`,
        zh: `属主 ${address} ${zh}${isShared ? "，新对象也是属主" : ""}：${details}`,
      });
    }

    const item = store.create(at, references, { finalizers: [...finalizers] });
    for (const [i, fate] of below.entries()) {
      const address = `Pod/p${i}`;
      createOwner(store, address, fate);
      const pod = store.get(address);
      graph.set({
        ...pod,
        metadata: { ...pod.metadata, ownerReferences: [referenceTo(item, someFlags(run))] },
      });
    }

    run.note({
      en: `The object has the finalizers [${finalizers.join()}]${below.map((fate) => `, and a dependent that ${fateTexts[fate][0]}`).join("")}`,
      zh: `对象的 finalizer 是 [${finalizers.join()}]${below.map((fate) => `，有一个依赖对象${fateTexts[fate][1]}`).join("")}`,
    });

    const judge = new Judge(run, store, item, below);
    let hasWritten = false;
    server.before = ({ verb }) => {
      const isDue =
        moment === "written"
          ? hasWritten
          : verb !== "GET" || (moment === "read" && server.requests.length > 1);
      if (!isDue || !change || judge.isChanged || !judge.current()) return;
      const [en, zh] =
        change === "adopt" ? ["gets a new owner", "有了新属主"] : ["is replaced", "被同名对象取代"];
      const count = server.requests.length;
      run.note({
        en: `Just before request ${count} (${verb}), the object ${en}`,
        zh: `第 ${count} 个请求（${verb}）到达之前，对象${zh}`,
      });
      judge.isChanged = true;
      if (change === "adopt") store.addOwner(at, referenceTo(store.create("Job/new")));
      else store.create(at, references);
    };
    server.after = ({ verb, body }, old) => {
      hasWritten = true;
      judge.write(verb, old, body);
    };

    // The collector calls again after a rejection, or after the object has changed.
    for (let calls = 0, isDue = true; isDue && calls < 4; calls++) {
      const cached = judge.current();
      if (cached === undefined) break;
      graph.set(cached);
      run.note("collect()");
      const end = await endOf(t.student.collect.collect(cached, graph, server.api));
      isDue = end === "rejected" || judge.current() !== cached;
    }
    judge.finish();
  });
}

/** Compares the writes to one object with the table, as the server is when they arrive. */
class Judge {
  isChanged = false;
  readonly #run: Sequence;
  readonly #store: Store;
  readonly #item: KubernetesObject;
  readonly #below: readonly Fate[];

  constructor(run: Sequence, store: Store, item: KubernetesObject, below: readonly Fate[]) {
    [this.#run, this.#store, this.#item, this.#below] = [run, store, item, below];
  }

  /** The object, unless it has been deleted or replaced. */
  current(): KubernetesObject | undefined {
    const object = this.#store.find(at);
    return object && uidOf(object) === uidOf(this.#item) && !isTerminating(object)
      ? object
      : undefined;
  }

  write(verb: string, old: KubernetesObject, { propagationPolicy }: DeleteOptions = {}): void {
    const run = this.#run;
    const what = { en: "your write", zh: "你的写入" };
    if (uidOf(old) !== uidOf(this.#item)) run.fail(rules.arrives, what, { actual: verb });
    const { all, kept, isAwaited } = this.#ownersOf(old);
    const afterward = () => showReferences(referencesOf(this.#store.get(at)));
    if (kept.length > 0 || all.length === 0) {
      const rule = this.isChanged
        ? rules.arrives
        : kept.length === all.length
          ? rules.nothing
          : rules.prunes;
      if (verb === "DELETE" || kept.length === all.length) run.fail(rule, what, { actual: verb });
      return run.check(rule, "ownerReferences", afterward(), showReferences(kept));
    }
    const isCycle = isAwaited && this.#below.includes("waiting");
    const unblocked = showReferences(all.map((one) => ({ ...one, blockOwnerDeletion: false })));
    if (verb === "PATCH") {
      if (!isCycle) {
        run.fail(afterward().length === all.length ? rules.cycle : rules.deletes, what, {
          expected: "DELETE",
          actual: verb,
        });
      }
      // A reference without the flag does not block, so it may stay as it is.
      const patched = referencesOf(this.#store.get(at)).map((one) => ({
        ...one,
        blockOwnerDeletion: one.blockOwnerDeletion ?? false,
      }));
      return run.check(rules.cycle, "ownerReferences", showReferences(patched), unblocked);
    }
    // References that do not block need no patch.
    if (isCycle && all.some((one) => one.blockOwnerDeletion)) {
      run.fail(rules.cycle, "ownerReferences", {
        expected: unblocked,
        actual: showReferences(all),
      });
    }
    run.check(
      rules.policy,
      "propagationPolicy",
      propagationPolicy,
      isAwaited && this.#below.length > 0 ? "Foreground" : policyOf(old),
    );
  }

  finish(): void {
    const object = this.current();
    if (object === undefined) return;
    const { all, kept } = this.#ownersOf(object);
    if (kept.length === 0 && all.length > 0) this.#run.fail(rules.deletes);
    this.#run.check(rules.prunes, "ownerReferences", showReferences(all), showReferences(kept));
  }

  #ownersOf(object: KubernetesObject) {
    const all = referencesOf(object);
    const owners = all.map((reference) => this.#store.ownerOf(object, reference));
    return {
      all,
      kept: all.filter((_, i) => owners[i] && !isWaiting(owners[i])),
      isAwaited: owners.some((owner) => owner && isWaiting(owner)),
    };
  }
}
