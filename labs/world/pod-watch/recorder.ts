import {
  isDeletedFinalStateUnknown,
  type DeletedFinalStateUnknown,
  type Pod,
  type ResourceEventHandler,
} from "@reconcile/api";
import { keyOfName, nameOf, show, versionOf } from "./pods";

/** A handler that writes down what it hears, builds its own picture of the server from that, and watches the rules while doing so. */
export class Recorder implements ResourceEventHandler<Pod> {
  /** What it heard, such as `add web@101 (initial)`. */
  readonly heard: string[] = [];
  /** What there is, by all that it heard. */
  readonly pods = new Map<string, Pod>();
  /** The first thing that cannot be. */
  problem: string | undefined;
  /** The name of the pod that {@link problem} is about. */
  problemPod: string | undefined;
  /** Is told of each call, with the name of its pod. */
  onCall: ((name: string, what: string) => void) | undefined;
  readonly #newest = new Map<string, number>();
  readonly #work: ((what: string) => Promise<void>) | undefined;

  /** @param work what each call has to wait for */
  constructor(work?: (what: string) => Promise<void>) {
    this.#work = work;
  }

  onAdd(obj: Pod, isInInitialList: boolean): Promise<void> | void {
    if (this.pods.has(nameOf(obj)))
      this.#report(nameOf(obj), `onAdd(${show(obj)}), but the handler already knew this object`);
    this.#is(obj);
    return this.#hear(nameOf(obj), `add ${show(obj)}${isInInitialList ? " (initial)" : ""}`);
  }

  onUpdate(oldObj: Pod, newObj: Pod): Promise<void> | void {
    const had = this.pods.get(nameOf(newObj));
    if (show(had) !== show(oldObj)) {
      this.#report(
        nameOf(newObj),
        `onUpdate(${show(oldObj)}, ${show(newObj)}), but the last version that the handler got was ${show(had)}`,
      );
    }
    this.#is(newObj);
    return this.#hear(nameOf(newObj), `update ${show(oldObj)} to ${show(newObj)}`);
  }

  onDelete(obj: Pod | DeletedFinalStateUnknown<Pod>): Promise<void> | void {
    const key = isDeletedFinalStateUnknown(obj) ? obj.key : keyOfName(nameOf(obj));
    const name = key.replace("default/", "");
    if (!this.pods.delete(name))
      this.#report(name, `onDelete(${show(obj)}), but the handler did not know this object`);
    return this.#hear(name, `delete ${show(obj)}`);
  }

  take(): string[] {
    return this.heard.splice(0);
  }

  #is(obj: Pod): void {
    const newest = this.#newest.get(nameOf(obj)) ?? 0;
    if (versionOf(obj) < newest) {
      this.#report(
        nameOf(obj),
        `the handler got ${show(obj)} after version ${newest} of the same object`,
      );
    }
    this.#newest.set(nameOf(obj), Math.max(newest, versionOf(obj)));
    this.pods.set(nameOf(obj), obj);
  }

  #report(name: string, problem: string): void {
    this.problemPod ??= name;
    this.problem ??= problem;
  }

  #hear(name: string, what: string): Promise<void> | void {
    this.onCall?.(name, what);
    this.heard.push(what);
    return this.#work?.(what);
  }
}
