import {
  metaNamespaceKeyFunc,
  type DeletedFinalStateUnknown,
  type Delta,
  type Pod,
  type ResourceEventHandler,
} from "@reconcile/api";
import { pod, show } from "@/labs/world/pod-watch/pods";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import type { Context } from "../student";
import { summarizePod } from "./pod-summary";

const rules = {
  calls: {
    en: "The handler is called for each delta, oldest first. The store decides between onAdd and onUpdate, and tombstones are passed unchanged.",
    zh: "每个 delta 都要按顺序调用一次处理函数。onAdd 还是 onUpdate 由本地缓存决定，墓碑原样传入。",
  },
  storeFirst: {
    en: "When the handler is called, the store reflects that delta and no later one.",
    zh: "调用处理函数时，本地缓存应已反映这个 delta，且尚未反映后面的 delta。",
  },
  delivers: {
    en: "run delivers every notification unchanged and in order, each as soon as the previous call has finished.",
    zh: "run 应按顺序原样送达每条通知，上一次调用一结束就送下一条。",
  },
  synced: {
    en: "hasSynced is true once the informer has synced and the handler has finished all the notifications from the first list.",
    zh: "Informer 已同步，且处理函数处理完首次 list 的所有通知之后，hasSynced 才为 true。",
  },
  noCalls: { en: "After stop, there are no more calls.", zh: "stop 之后不应再调用处理函数。" },
  resolves: { en: "After stop, run resolves.", zh: "stop 之后 run 应结束。" },
};

const handlerCalls = { en: "the handler's calls", zh: "处理函数收到的调用" };

/** A handler that passes a text for each call to `onCall`. */
function handlerOf(onCall: (call: string) => void | Promise<void>): ResourceEventHandler<Pod> {
  return {
    onAdd: (obj, initial) => onCall(added(obj, initial)),
    onUpdate: (oldObj, newObj) => onCall(updated(oldObj, newObj)),
    onDelete: (obj) => onCall(deleted(obj)),
  };
}

const added = (obj: Pod, initial: boolean) => `onAdd(${show(obj)}, ${initial})`;
const updated = (oldObj: Pod, newObj: Pod) => `onUpdate(${show(oldObj)}, ${show(newObj)})`;
const deleted = (obj: Pod | DeletedFinalStateUnknown<Pod>) => `onDelete(${show(obj)})`;

/** Each step is one pop's deltas. Versions repeat and gain a digit, and UIDs change. */
export function deltaSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, (run) => {
    const store = new t.student.indexer.Cache<Pod>(metaNamespaceKeyFunc);
    const key = "default/web";
    let stored: Pod | undefined;
    let version = 7;
    while (run.next()) {
      const initial = run.cycle(true, true, false);
      const calls: string[] = [];
      const states: string[] = [];
      const deltas = run.list(1, 5, (): Delta<Pod> => {
        const obj = pod("web", (version += run.pick(0, 1, 1)));
        obj.metadata!.uid = run.pick("u1", "u1", "u2");
        if (run.chance(0.2)) obj.metadata!.deletionTimestamp = "2026-01-01T00:00:00Z";
        const type = run.pick("Added", "Updated", "Replaced", "Sync", "Deleted", "Deleted");
        const delta: Delta<Pod> =
          type === "Deleted"
            ? { type, object: run.chance(0.5) ? obj : { key, obj } }
            : { type, object: obj };
        if (type === "Deleted") calls.push(deleted(delta.object));
        else calls.push(stored ? updated(stored, obj) : added(obj, initial));
        stored = type === "Deleted" ? undefined : obj;
        states.push(show(stored));
        return delta;
      });
      run.noteValue(
        "deltas",
        deltas.map(({ type, object }) => ({ type, object: summarizePod(object) })),
      );
      run.note(`processDeltas(handler, store, deltas, ${initial})`);
      const heard: string[] = [];
      const seen: string[] = [];
      const handler = handlerOf((call) => {
        heard.push(call);
        seen.push(show(store.getByKey(key)));
      });
      t.student.process_deltas.processDeltas(handler, store, deltas, initial);
      run.check(rules.calls, handlerCalls, heard, calls);
      run.check(
        rules.storeFirst,
        { en: "the stored object during each call", zh: "每次调用时本地缓存里的对象" },
        seen,
        states,
      );
    }
  });
}

/** Sends notifications to a handler whose calls end when the test says so. */
export function listenerSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    const heard: string[] = [];
    const sent: string[] = [];
    let finish: (() => void) | undefined;
    let isUpstreamSynced = false;
    let hasEnded = false;
    /** The number of finished calls, and the number that covers the first list. */
    let finished = 0;
    let firstList = 0;

    const handler = handlerOf((call) => {
      heard.push(call);
      return new Promise((resolve) => (finish = resolve));
    });
    const listener = new t.student.processor_listener.ProcessorListener(
      handler,
      () => isUpstreamSynced,
    );
    listener.run().then(
      () => (hasEnded = true),
      (error: unknown) => sim.reportUnhandled(error),
    );

    const finishCall = () => {
      if (finish === undefined) return;
      run.note({ en: "The handler finishes its call", zh: "处理函数完成当前调用" });
      finish();
      finish = undefined;
      finished++;
    };

    const add = () => {
      const obj = pod(run.pick("web", "web", "db"), run.pick(9, 10));
      const type = run.pick("add", "add", "update", "update", "delete");
      if (type === "add") {
        run.note(["add", { type, newObj: summarizePod(obj), isInInitialList: !isUpstreamSynced }]);
        listener.add({ type, newObj: obj, isInInitialList: !isUpstreamSynced });
        sent.push(added(obj, !isUpstreamSynced));
        if (!isUpstreamSynced) firstList = sent.length;
      } else if (type === "update") {
        const oldObj = pod(obj.metadata!.name!, 9);
        run.note(["add", { type, oldObj: summarizePod(oldObj), newObj: summarizePod(obj) }]);
        listener.add({ type, oldObj, newObj: obj });
        sent.push(updated(oldObj, obj));
      } else {
        const oldObj = run.chance(0.5) ? obj : { key: metaNamespaceKeyFunc(obj), obj };
        run.note(["add", { type, oldObj: summarizePod(oldObj) }]);
        listener.add({ type, oldObj });
        sent.push(deleted(oldObj));
      }
    };

    /** The number of notifications that came before the informer synced. */
    let beforeSync = 0;
    while (run.next()) {
      const step = run.pick("add", "add", "finish", "finish", "finish", "sync");
      if (step === "add") run.list(1, 2, add);
      else if (step === "finish") finishCall();
      else if (!isUpstreamSynced) {
        run.note("upstreamHasSynced = () => true");
        [isUpstreamSynced, beforeSync] = [true, sent.length];
      }
      await sim.advance(0);
      run.check(rules.delivers, handlerCalls, heard, sent.slice(0, finished + 1));
      // An update or a deletion before the informer synced may count toward the first list.
      if (finished < firstList || finished >= beforeSync) {
        run.check(
          rules.synced,
          "hasSynced()",
          listener.hasSynced(),
          isUpstreamSynced && finished >= firstList,
        );
      }
    }

    const before = [...heard];
    // The listener has not yet woken up for this notification when it is stopped.
    if (run.chance(0.5)) add();
    run.note("stop()");
    listener.stop();
    finishCall();
    await sim.advance(0);
    run.check(rules.noCalls, handlerCalls, heard, before);
    if (!hasEnded) run.fail(rules.resolves);
  });
}
