import { config } from "./config";

/** Decides when an unneeded node has waited long enough. Times are in ms. */
export class ScaleDownTimers {
  #unneededSince = new Map<string, number>();
  #pausedUntil = -Infinity;

  /** Called every round with all the nodes that are unneeded right now. */
  update(unneeded: readonly string[], now: number): void {
    this.#unneededSince = new Map(
      unneeded.map((name) => [name, this.#unneededSince.get(name) ?? now]),
    );
  }

  scaledUp(now: number): void {
    this.#pausedUntil = now + config.scaleDownDelayAfterAdd;
  }

  scaleDownFailed(now: number): void {
    this.#pausedUntil = Math.max(this.#pausedUntil, now + config.scaleDownDelayAfterFailure);
  }

  isDue(name: string, ready: boolean, now: number): boolean {
    const since = this.#unneededSince.get(name);
    if (since === undefined || now < this.#pausedUntil) return false;
    return now - since >= (ready ? config.scaleDownUnneededTime : config.scaleDownUnreadyTime);
  }
}
