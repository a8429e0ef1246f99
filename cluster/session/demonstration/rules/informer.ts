import type { Deltas, KubernetesObject, Store, WatchEvent } from "@reconcile/api";
import type { BackoffOptions } from "@/labs/informer/solution/backoff";
import { say } from "@/cluster/tools/why/words";
import { code, formatDelay, type Violation } from "../probe";
import { watchResults } from "../watch";

const versionOf = (object: unknown): string | undefined =>
  (object as KubernetesObject).metadata?.resourceVersion;

/** @param failures how many came before this one */
export function judgeBackoff(
  wait: number,
  failures: number,
  { duration, factor, cap, jitter }: BackoffOptions,
): Violation {
  const shortest = Math.min(duration * factor ** failures, cap);
  const longest = shortest * (1 + jitter);
  if (wait >= shortest - 1 && wait <= longest + 1) return undefined;
  return say(
    `The wait grows with each failure. This one should be from ${formatDelay(shortest)} to ${formatDelay(longest)}.`,
    `失败次数越多，等得越久。这一次应该等 ${formatDelay(shortest)} 到 ${formatDelay(longest)}。`,
  );
}

/** Judges the version from which a Reflector watches. */
export class ResumeJudge {
  /** The version of the last stored change, and those of the events since. A Reflector may use any of them. */
  #versions: (string | undefined)[] = [];
  #hasExpired = false;

  noteList(version: string | undefined): void {
    this.#versions = [version];
    this.#hasExpired = false;
  }

  noteEvent(event: WatchEvent<KubernetesObject>): void {
    if (event.type === "ERROR") this.#hasExpired ||= event.object.code === 410;
    else this.#versions.push(versionOf(event.object));
  }

  noteStored(object: KubernetesObject): void {
    this.#versions = this.#versions.slice(Math.max(0, this.#versions.indexOf(versionOf(object))));
  }

  judgeWatch(version: string | undefined): Violation {
    if (this.#hasExpired) {
      return say(
        "The API server has answered 410, so it no longer has the missed events. Only a new list can replace them.",
        "API Server 已经返回 410，错过的事件找不回来了，只能重新 list。",
      );
    }
    if (this.#versions.includes(version)) return undefined;
    const last = code(this.#versions.at(-1));
    return say(
      `A watch must resume from the last version that the Reflector saw, which is ${last}.`,
      `watch 必须从 Reflector 见过的最后一个版本续上，也就是 ${last}。`,
    );
  }
}

/** Judges what a DeltaFIFO passes on by what it was given. */
export class DeltaJudge {
  /** By UID, the versions that have been added or updated and not passed on yet. */
  readonly #queued = new Map<unknown, (string | undefined)[]>();
  #listed: readonly KubernetesObject[] = [];

  noteChange(object: KubernetesObject): void {
    const uid = object.metadata?.uid;
    this.#queued.set(uid, [...(this.#queued.get(uid) ?? []), versionOf(object)]);
  }

  noteList(objects: readonly KubernetesObject[]): void {
    this.#listed = objects;
  }

  /** @param object the object of one of the deltas */
  judgeDeltas(deltas: Deltas<unknown>, object: KubernetesObject): Violation {
    const uid = object.metadata?.uid;
    const queued = this.#queued.get(uid) ?? [];
    this.#queued.delete(uid);
    let found = 0;
    for (const delta of deltas) if (versionOf(delta.object) === queued[found]) found++;
    if (found >= queued.length) return undefined;
    return say(
      "Every change of an object must be passed on, oldest first.",
      "对象的每一次变化都要按先后顺序交给下游，一次也不能少。",
    );
  }

  judgeTombstone({ metadata }: KubernetesObject): Violation {
    if (!this.#listed.some((object) => object.metadata?.uid === metadata?.uid)) return undefined;
    return say(
      "The new list has this object, so it has not been deleted.",
      "新的 list 里有这个对象，它并没有被删除。",
    );
  }
}

export const handlerRule = say(
  "The handler must hear of every change. Otherwise the controller never acts on it.",
  "每一次变化都要通知处理函数，否则控制器不会对它做出反应。",
);

/** Judges the handler's calls during one call of `processDeltas`. */
export class HandlerJudge {
  readonly #deltas: Deltas<unknown>;
  /** How many of the deltas the cache is known to reflect. */
  #cached = 0;
  #calls = 0;

  /** @param store is used by this call alone */
  constructor(store: Store<unknown>, deltas: Deltas<unknown>) {
    this.#deltas = deltas;
    for (const method of ["add", "update", "delete"] as const)
      watchResults(store, method, () => this.#cached++);
    // A write that would change nothing may be left out.
    for (const method of ["get", "getByKey"] as const) {
      watchResults(store, method, (found) => {
        const { type, object } = deltas[this.#calls]!;
        const isCurrent = found === (type === "Deleted" ? undefined : object);
        if (isCurrent) this.#cached = Math.max(this.#cached, this.#calls + 1);
      });
    }
  }

  get unreported(): Deltas<unknown> {
    return this.#deltas.slice(this.#calls);
  }

  judgeCall(method: "onAdd" | "onUpdate" | "onDelete"): Violation {
    const isDeletion = this.#deltas[this.#calls]?.type === "Deleted";
    this.#calls++;
    if (this.#cached < this.#calls) {
      return say(
        "A change must be in the cache before the handler is called. Otherwise the controller reads the old state.",
        "必须先把变化写进缓存，再调用处理函数，否则控制器读到的还是旧状态。",
      );
    }
    if (isDeletion === (method === "onDelete")) return undefined;
    return say(
      "`onDelete` is for every deletion, and for nothing else.",
      "对象被删除时要调用 `onDelete`，其他时候不能调用。",
    );
  }
}
