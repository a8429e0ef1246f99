import {
  isDeletedFinalStateUnknown,
  type DeletedFinalStateUnknown,
  type Delta,
  type Pod,
} from "@reconcile/api";
import { nameOf, pod, showDelta } from "@/labs/world/pod-watch/pods";
import { formatCode } from "@/labs/world/testing/sequence-message";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import type { Context } from "../student";
import { summarizePod } from "./pod-summary";

const rules = {
  wakes: {
    en: "pop takes a key as soon as one is queued, and waits only while the queue is empty.",
    zh: "只要队列里有 key，pop 就应立即取走；只有队列为空时才等待。",
  },
  order: {
    en: "pop takes the first key, and a key that is already queued keeps its place.",
    zh: "pop 取出最前面的 key；已在排队的 key 位置不变。",
  },
  deltas: {
    en: "pop passes all of a key's deltas since its last pop, oldest first.",
    zh: "pop 应按从旧到新的顺序，交出这个 key 自上次 pop 以来的全部 delta。",
  },
  deletions: {
    en: "A key that is queued or in knownObjects gets a Deleted delta from delete, or from a list that lacks it. Only consecutive deletions are merged.",
    zh: "正在排队或在 knownObjects 里的 key，遇到 delete 或不含它的 list 时，应得到一个 Deleted delta。只有连续的删除才合并。",
  },
  deleted: {
    en: "A merged deletion keeps the real object, and a list's tombstone holds the newest known state.",
    zh: "合并删除时保留真实对象；list 产生的墓碑里是已知的最新状态。",
  },
  synced: {
    en: "hasSynced is true once every key of the first replace has been popped, or if add, update or delete came first.",
    zh: "首次 replace 的所有 key 都被取出后，hasSynced 才为 true；如果先调用了 add、update 或 delete，则立即为 true。",
  },
  initial: {
    en: "The second argument of process says whether the pop happened before hasSynced became true.",
    zh: "process 的第二个参数表示这次 pop 是否发生在 hasSynced 变为 true 之前。",
  },
  closed: {
    en: "Once the queue is closed and empty, pop resolves to undefined.",
    zh: "队列关闭且为空之后，pop 应返回 undefined。",
  },
};

const popped = { en: "the next pop", zh: "下一次 pop" };
const names = ["web", "web-1", "db", "10", "9"];

interface Queued {
  readonly deltas: Delta<Pod>[];
  /** The call that queued the key. A list's tombstones may come anywhere among its keys. */
  readonly call: number;
}

/** Makes random calls, with a consumer that updates `knownObjects` as an informer does. */
export function queueSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    let version = run.pick(7, 97);
    const some = () => names.filter(() => run.chance(0.4));
    const hasStore = run.chance(0.85);
    const known = new Map(hasStore ? some().map((name) => [name, pod(name, version)]) : []);

    const knownObjects = {
      listKeys: () => [...known.keys()],
      getByKey: (key: string) => known.get(key),
    };
    const queue = new t.student.delta_fifo.DeltaFIFO<Pod>({
      keyFunc: nameOf,
      ...(hasStore && { knownObjects }),
    });

    const contents = [...known.values()].map(summarizePod).map(formatCode).join(", ");
    run.note(
      hasStore
        ? {
            en: `Keys are names. knownObjects has \`[${contents}]\`, and each pop updates it.`,
            zh: `key 就是名称。knownObjects 里有 \`[${contents}]\`，每次 pop 都会更新它。`,
          }
        : {
            en: "Keys are names, and there is no knownObjects.",
            zh: "key 就是名称，没有 knownObjects。",
          },
    );

    const queued = new Map<string, Queued>();
    /** The keys of the first list that have not been popped. Undefined before any call. */
    let unsynced: Set<string> | undefined;
    let isWaiting = false;
    let result: { deltas: readonly Delta<Pod>[]; initial: boolean } | "undefined" | undefined;

    const append = (key: string, delta: Delta<Pod>) => {
      if (!queued.has(key)) queued.set(key, { deltas: [], call: run.taken.length });
      queued.get(key)!.deltas.push(delta);
    };
    const lastOf = (key: string) => queued.get(key)?.deltas.at(-1);

    const pop = () => {
      run.note("pop()");
      isWaiting = true;
      queue
        .pop((deltas, initial) => void (result = { deltas: [...deltas], initial }))
        .then(
          (deltas) => void (deltas === undefined && (result ??= "undefined")),
          (error: unknown) => sim.reportUnhandled(error),
        );
    };

    const checkPop = (isClosed: boolean) => {
      const got = result;
      result = undefined;
      const [first] = queued;
      if (first === undefined) {
        const shown = typeof got === "object" ? got.deltas.map(showDelta) : (got ?? "waiting");
        if (typeof got === "object" && got.deltas[0]?.type === "Deleted")
          run.check(rules.deletions, popped, shown, "waiting");
        run.check(
          isClosed ? rules.closed : rules.wakes,
          popped,
          shown,
          isClosed ? "undefined" : "waiting",
        );
        return;
      }

      const expected = first[1].deltas.map(showDelta);
      if (typeof got !== "object") {
        return run.fail(isDeletion(first[1].deltas[0]) ? rules.deletions : rules.wakes, popped, {
          expected,
          actual: got ?? "waiting",
        });
      }
      const actual = got.deltas.map(showDelta);

      const key = got.deltas[0] ? keyOf(got.deltas[0].object) : first[0];
      const entry = queued.get(key);
      const mayBeNext =
        entry?.call === first[1].call &&
        (isDeletion(entry.deltas[0]) ||
          entry === [...queued.values()].find((one) => !isDeletion(one.deltas[0])));
      if (!entry || !mayBeNext)
        return run.fail(entry ? rules.order : rules.deletions, popped, { expected, actual });

      const wanted = entry.deltas.map(showDelta);
      if (actual.join() !== wanted.join())
        run.fail(ruleFor(got.deltas, entry.deltas), popped, { expected: wanted, actual });
      run.check(rules.initial, popped, got.initial, unsynced?.size !== 0);

      queued.delete(key);
      unsynced?.delete(key);
      isWaiting = false;
      const { type, object } = entry.deltas.at(-1)!;
      if (type === "Deleted") known.delete(key);
      else if (hasStore) known.set(key, object);
    };

    const settle = async (isClosed: boolean) => {
      if (isWaiting) {
        await sim.advance(0);
        checkPop(isClosed);
      }
      run.check(rules.synced, "hasSynced()", queue.hasSynced(), unsynced?.size === 0);
    };

    if (run.cycle(true, false, false)) pop();
    while (run.next()) {
      version += run.pick(0, 1, 1);
      const name = run.chance(0.5) ? "web" : run.random.pick(names);
      const obj = pod(name, version);
      const call =
        !unsynced && run.chance(0.5)
          ? "replace"
          : run.pick("add", "update", "update", "delete", "delete", "replace", "pop", "pop");

      if (call === "pop") {
        if (!isWaiting) pop();
      } else if (call === "replace") {
        const listed = run.chance(0.5) ? some() : some().reverse();
        const list = listed.map((one) => pod(one, version));
        run.note(["replace", list.map(summarizePod), String(version)]);
        queue.replace([...list], String(version));
        for (const object of list) append(nameOf(object), { type: "Replaced", object });
        for (const key of names) {
          const newest = lastOf(key);
          if (listed.includes(key) || newest?.type === "Deleted") continue;
          const last = newest?.object ?? known.get(key);
          if (last) append(key, { type: "Deleted", object: { key, obj: last } });
        }
        unsynced ??= new Set(queued.keys());
      } else if (call === "delete") {
        const newest = lastOf(name);
        const earlier = newest?.type === "Deleted" ? newest.object : undefined;
        let object = run.chance(0.3) ? { key: name, obj } : obj;
        // The instructions do not say which of two real objects, or of two tombstones, is kept.
        if (earlier && isTombstone(earlier) === isTombstone(object))
          object = earlier as typeof object;
        run.note(["delete", summarizePod(object)]);
        queue.delete(object);
        if (earlier && isTombstone(earlier)) queued.get(name)!.deltas.pop();
        if (earlier ? isTombstone(earlier) : newest || known.has(name))
          append(name, { type: "Deleted", object });
      } else {
        run.note([call, summarizePod(obj)]);
        queue[call](obj);
        append(name, { type: call === "add" ? "Added" : "Updated", object: obj });
      }

      if (call !== "pop") unsynced ??= new Set();
      await settle(false);
    }

    run.note("close()");
    queue.close();
    for (let left = queued.size; left >= 0; left--) {
      if (!isWaiting) pop();
      await settle(true);
    }
  });
}

type Deleted = Pod | DeletedFinalStateUnknown<Pod>;

const isTombstone = (object: Deleted): boolean => isDeletedFinalStateUnknown(object);
const isDeletion = (delta: Delta<Pod> | undefined) => delta?.type === "Deleted";
const keyOf = (object: Deleted) =>
  isDeletedFinalStateUnknown(object) ? object.key : nameOf(object);

function ruleFor(actual: readonly Delta<Pod>[], expected: readonly Delta<Pod>[]) {
  const others = (deltas: readonly Delta<Pod>[]) =>
    deltas
      .filter((one) => !isDeletion(one))
      .map(showDelta)
      .join();
  if (others(actual) !== others(expected)) return rules.deltas;
  return actual.length === expected.length ? rules.deleted : rules.deletions;
}
