import {
  isDeletedFinalStateUnknown,
  type Delta,
  type KubernetesObject,
  type Watch,
} from "@reconcile/api";
import type * as Backoff from "@/labs/informer/solution/backoff";
import type * as Reflector from "@/labs/informer/solution/reflector";
import type * as DeltaFifo from "@/labs/informer/solution/delta_fifo";
import type * as ProcessDeltas from "@/labs/informer/solution/process_deltas";
import type * as ProcessorListener from "@/labs/informer/solution/processor_listener";
import type * as Indexer from "@/labs/informer/solution/indexer";
import { at } from "@/cluster/basics/printers/columns";
import type { WrittenText } from "@/lib/contract/text";
import { listNodes, listPods, pods, podStatus, replicaSets } from "../objects";
import type { Marks } from "../picture";
import {
  code,
  codeName,
  codeNames,
  countOf,
  formatDelay,
  highlight,
  isInDefault,
  type Finding,
  type ProbeContext,
  type Probes,
} from "../probe";
import {
  DeltaJudge,
  HandlerJudge,
  handlerRule,
  judgeBackoff,
  ResumeJudge,
} from "../rules/informer";
import { createForwarder, watchCalls, watchInstances, watchResults } from "../watch";

/** Every process has informers. The demonstrations follow those of this node's kubelet. */
export const informerNode = "n1";
const shown = { objects: [pods, listNodes()], picture: "cluster" } as const;
const handlerCalls = ["onAdd", "onUpdate", "onDelete"] as const;

/** Returns the object itself, or the one that it is the tombstone of. */
const unwrap = (object: unknown): KubernetesObject =>
  (isDeletedFinalStateUnknown(object) ? object.obj : object) as KubernetesObject;

const isReported = (object: unknown, follows: ProbeContext["followsInformer"]): boolean =>
  isInDefault(unwrap(object)) && follows(unwrap(object).kind);

const nameOf = (object: unknown): string => `${unwrap(object).kind} ${codeName(unwrap(object))}`;

const markRequest = (label: string): Marks => ({
  places: highlight(informerNode),
  send: [{ from: informerNode, to: "api", label }],
});

const markResponse = (label: WrittenText, note: WrittenText): Marks => ({
  places: highlight(informerNode, note),
  send: [{ from: "api", to: informerNode, label }],
});

/** A tombstone comes from a list, and any other change usually comes from the watch. */
const markChange = (object: unknown, note: string): Marks =>
  isDeletedFinalStateUnknown(object)
    ? markResponse("list", { en: "tombstone", zh: "墓碑" })
    : markResponse("Pod", note);

/** A handler's call has its method as its tag, or this one if a list has revealed a deletion. */
export const tombstoneTag = "tombstone";

function describeDelta({ type, object }: Delta<unknown>): Finding {
  const name = nameOf(object);
  const common = { call: "pop", marks: markChange(object, type) };
  if (!isDeletedFinalStateUnknown(object)) {
    return {
      ...common,
      en: `Passed on ${code(type)} for the ${name}.`,
      zh: `${name} 的 ${code(type)} 事件出队。`,
    };
  }
  return {
    ...common,
    en: `Noticed that the ${name} is missing from a new list, and passed on ${code(type)} with a tombstone.`,
    zh: `发现重新 list 的结果里少了 ${name}，于是补发了带墓碑的 ${code(type)}。`,
  };
}

export const informer: Probes = {
  "informer/backoff.ts": {
    ...shown,
    attach(file: typeof Backoff, { report, followsInformer }) {
      let followed: object | undefined;
      watchInstances(file, "Backoff", (backoff, [options]) => {
        // After this time, the waits may begin again with the shortest.
        const firstReset = options.clock.now() + options.resetInterval;
        let count = 0;
        watchResults(backoff, "step", (delay) => {
          count++;
          if (!followsInformer("Pod")) return;
          followed ??= backoff;
          if (followed !== backoff) return;
          const wait = formatDelay(delay);
          report({
            call: "step",
            violation:
              options.clock.now() < firstReset
                ? judgeBackoff(delay, count - 1, options)
                : undefined,
            en: `Made a Reflector wait ${wait} after failure ${count}.`,
            zh: `第 ${count} 次失败后，让 Reflector 等待 ${wait}。`,
            marks: {
              places: highlight(informerNode, { en: `waits ${wait}`, zh: `等待 ${wait}` }),
              send: [{ from: informerNode, to: "api", label: "watch", lost: true }],
            },
          });
        });
      });
    },
  },
  "informer/reflector.ts": {
    ...shown,
    attach(file: typeof Reflector, { report, followsInformer }) {
      const watchOptions = ({
        listerWatcher,
        store,
      }: Reflector.ReflectorOptions<KubernetesObject>): void => {
        /** A Reflector doesn't know its resource, but its first list names it. */
        let kind: string | undefined;
        const followsPods = (): boolean => kind === "Pod" && followsInformer(kind);
        let failure = "";
        const judge = new ResumeJudge();

        const noteEvents = (watch: Watch<KubernetesObject>): void =>
          watchResults(watch, "next", (event) => {
            if (event) judge.noteEvent(event);
            if (event?.type === "ERROR") failure = `${event.object.code} ${event.object.reason}`;
          });
        watchResults(listerWatcher, "list", (list) => {
          kind = list.kind?.replace(/List$/, "");
          judge.noteList(list.metadata?.resourceVersion);
        });
        watchCalls(listerWatcher, "list", () => {
          if (!followsPods()) return;
          report({
            call: "run",
            en: `Listed the pods again${failure && `, after the watch ended with ${code(failure)}`}.`,
            zh: `${failure && `watch 以 ${code(failure)} 结束，于是`}重新 list 了 Pod。`,
            marks: markRequest("list"),
          });
          failure = "";
        });

        watchCalls(listerWatcher, "watch", ([options]) => {
          if (!followsPods()) return noteEvents;
          const version = code(options?.resourceVersion);
          report({
            call: "watch",
            violation: judge.judgeWatch(options?.resourceVersion),
            en: `Asked to watch the pods from version ${version}.`,
            zh: `请求从版本 ${version} 开始 watch Pod。`,
            marks: markRequest("watch"),
          });
          return noteEvents;
        });

        watchResults(store, "replace", (_, [items, version]) => {
          if (!followsPods()) return;
          // The page shows no pods of other namespaces.
          const listed = items.filter(isInDefault).length;
          const count = countOf(listed, "pod");
          report({
            call: "run",
            en: `Replaced the store's contents with the list at version ${code(version)}, which has ${count} in ${code("default")}.`,
            zh: `用 list 的结果替换了缓存：版本 ${code(version)}，${code("default")} 里有 ${listed} 个 Pod。`,
            marks: markResponse("list", { en: count, zh: `${listed} 个 Pod` }),
          });
        });
        for (const method of ["add", "update", "delete"] as const)
          watchResults(store, method, (_, [object]) => judge.noteStored(unwrap(object)));
        for (const method of ["add", "delete"] as const) {
          watchResults(store, method, (_, [object]) => {
            if (!isReported(object, followsInformer)) return;
            report({
              call: "watch",
              en: `Got a watch event for the ${nameOf(object)}, and queued it with ${code(method)}.`,
              zh: `收到 ${nameOf(object)} 的 watch 事件，用 ${code(method)} 把它放进了队列。`,
              marks: markResponse({ en: "event", zh: "事件" }, method),
            });
          });
        }
      };

      watchInstances(
        file,
        "Reflector",
        (_, [options]) => watchOptions(options),
        (args) => {
          // A controller's client is a proxy, whose methods can't be replaced.
          args[0] = { ...args[0], listerWatcher: createForwarder(args[0].listerWatcher) };
        },
      );
    },
  },
  "informer/delta_fifo.ts": {
    ...shown,
    attach(file: typeof DeltaFifo, { report, followsInformer }) {
      watchInstances(file, "DeltaFIFO", (queue) => {
        const judge = new DeltaJudge();
        for (const method of ["add", "update"] as const) {
          watchCalls(queue, method, ([object]) => {
            if (isReported(object, followsInformer)) judge.noteChange(unwrap(object));
          });
        }
        watchCalls(queue, "replace", ([list]) => judge.noteList(list.map(unwrap)));
        watchCalls(queue, "pop", (args) =>
          watchCalls(args, 0, ([deltas]) => {
            for (const delta of deltas) {
              if (!isReported(delta.object, followsInformer)) continue;
              const object = unwrap(delta.object);
              const ofTombstone = isDeletedFinalStateUnknown(delta.object)
                ? judge.judgeTombstone(object)
                : undefined;
              const violation = judge.judgeDeltas(deltas, object) ?? ofTombstone;
              report({ ...describeDelta(delta), violation });
            }
          }),
        );
      });
    },
  },
  "informer/process_deltas.ts": {
    ...shown,
    attach(file: typeof ProcessDeltas, { report, followsInformer }) {
      watchCalls(file, "processDeltas", (args) => {
        const [handler, store, deltas] = args;
        if (!isReported(deltas[0]?.object, followsInformer)) return undefined;
        args[0] = createForwarder(handler);
        args[1] = createForwarder(store);
        const judge = new HandlerJudge(args[1], deltas);
        let written: string | undefined;
        for (const method of ["add", "update", "delete"] as const)
          watchResults(args[1], method, () => (written = code(`store.${method}`)));
        for (const method of handlerCalls) {
          watchCalls(args[0], method, ([object]) => {
            const name = codeName(unwrap(object));
            const isTombstone = isDeletedFinalStateUnknown(object);
            const en = isTombstone ? `the tombstone of ${name}, which the new list lacks` : name;
            const zh = isTombstone ? `重新 list 时少了 ${name}，于是根据墓碑` : `处理 ${name} 时，`;
            report({
              call: "processDeltas",
              violation: judge.judgeCall(method),
              tag: isTombstone ? tombstoneTag : method,
              en: `Called ${written ? `${written} and then ` : ""}${code(method)} for ${en}.`,
              zh: `${zh}${written ? `先调用 ${written}，再` : ""}调用 ${code(method)}。`,
              marks: markChange(object, method),
            });
            written = undefined;
          });
        }
        return () => {
          for (const { type, object } of judge.unreported) {
            report({
              call: "processDeltas",
              violation: handlerRule,
              en: `Called no handler for ${code(type)} of the ${nameOf(object)}.`,
              zh: `处理 ${nameOf(object)} 的 ${code(type)} 事件时，没有调用处理函数。`,
              marks: markChange(object, type),
            });
          }
        };
      });
    },
  },
  "informer/processor_listener.ts": {
    ...shown,
    attach(file: typeof ProcessorListener, { report, followsInformer }) {
      watchInstances(file, "ProcessorListener", (listener, [handler]) => {
        let buffered = 0;
        watchCalls(listener, "add", () => void buffered++);
        for (const method of handlerCalls) {
          watchCalls(handler, method, ([object]) => {
            buffered--;
            if (!isReported(object, followsInformer)) return;
            const pod = unwrap(object);
            report({
              call: "run",
              en: `Delivered ${code(method)} for ${codeName(pod)}, with ${buffered} more in the buffer.`,
              zh: `为 ${codeName(pod)} 调用了 ${code(method)}，缓冲区里还有 ${buffered} 条通知。`,
              marks: markChange(object, method),
            });
          });
        }
      });
    },
  },
  "informer/indexer.ts": {
    objects: [replicaSets, listPods(podStatus, at("App", ".metadata.labels.app"))],
    picture: "cluster",
    attach(file: typeof Indexer, { report }) {
      const lastFound = new Map<string, KubernetesObject[]>();
      watchInstances(file, "Cache", (cache) =>
        watchResults(cache, "byIndex", (found, [index, uid]) => {
          if (index !== "byOwner") return;
          const objects = found as KubernetesObject[];
          const references = objects.flatMap(({ metadata }) => metadata?.ownerReferences ?? []);
          const owner = references.find((reference) => reference.uid === uid);
          if (owner?.kind !== "ReplicaSet") return;
          const names = new Set(objects.map(codeName));
          const dropped = lastFound.get(uid)?.filter((pod) => !names.has(codeName(pod))) ?? [];
          lastFound.set(uid, [...objects]);
          const count = countOf(objects.length, "pod");
          const marks = {
            places: highlight("replicasets", { en: count, zh: `${objects.length} 个 Pod` }),
          };
          if (dropped.length > 0) {
            report({
              call: "byIndex",
              en: `No longer lists ${codeNames(dropped)} under the ReplicaSet.`,
              zh: `不再把 ${codeNames(dropped)} 列在 ReplicaSet 名下。`,
              marks,
            });
          }
          report({
            call: "byIndex",
            subject: uid,
            en: `Found ${count} of the ReplicaSet: ${codeNames(objects)}.`,
            zh: `查到 ReplicaSet 有 ${objects.length} 个 Pod：${codeNames(objects)}。`,
            marks,
          });
        }),
      );
    },
  },
};
