import type { Clock } from "@reconcile/api";
import { ignoreNotFound, uidOf } from "./objects";
import { sendAll, slowStart, type PodChanges, type PodClient } from "./requests";

/** The longest time that a controller waits for its events, in ms. */
export const timeout = 5 * 60_000;

/** Stage 5. A controller's writes that its cache does not show yet, by the key of their owner. */
export class Expectations {
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Replaces the key's expectations with a number of creations, and the UIDs of the deletions. */
  expect(key: string, creations: number, uids: readonly string[]): void {
    throw new Error("not written yet: Expectations.expect");
  }

  /** Counts one creation as done: its event has come, or will never come. */
  creationObserved(key: string): void {
    throw new Error("not written yet: Expectations.creationObserved");
  }

  /** Counts this UID's deletion as done: its event has come, or will never come. */
  deletionObserved(key: string, uid: string): void {
    throw new Error("not written yet: Expectations.deletionObserved");
  }

  /** Whether the controller may act on its cache. */
  satisfied(key: string): boolean {
    throw new Error("not written yet: Expectations.satisfied");
  }

  /** Drops the expectations of an owner that has been deleted. */
  forget(key: string): void {
    throw new Error("not written yet: Expectations.forget");
  }
}

/** Stage 6. Deletes and then creates pods, and keeps the expectations right. */
export async function changePods(
  expectations: Expectations,
  key: string,
  { create, remove }: PodChanges,
  client: PodClient,
): Promise<void> {
  throw new Error("not written yet: changePods");
}
