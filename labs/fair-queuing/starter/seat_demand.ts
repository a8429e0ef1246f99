import type { Clock } from "@reconcile/api";

/** Given. Measures a level's demand for seats (fairqueuing/integrator.go, seatDemandStats). */

/** The fraction of the old average that remains after one period. It halves every five minutes. */
const smoothing = 0.977;

export class SeatDemandMeter {
  readonly #clock: Clock;
  #seats = 0;
  #peak = 0;
  #smoothed = 0;
  #start: number;
  #lastTime: number;
  /** The time integrals of the seat count and of its square since `#start`. */
  #sum = 0;
  #sumOfSquares = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#start = clock.now();
    this.#lastTime = this.#start;
  }

  /** Adds to the current demand. A negative number reduces it. */
  add(seats: number): void {
    this.#measure();
    this.#seats += seats;
    this.#peak = Math.max(this.#peak, this.#seats);
  }

  /**
   * Ends a period. Returns its peak demand, and an average that rises immediately but decays
   * slowly.
   */
  endPeriod(): { readonly peak: number; readonly smoothed: number } {
    this.#measure();
    const duration = this.#lastTime - this.#start;
    const peak = this.#peak;
    if (duration > 0) {
      const average = this.#sum / duration;
      const deviation = Math.sqrt(Math.max(0, this.#sumOfSquares / duration - average ** 2));
      const envelope = average + deviation;
      this.#smoothed = Math.max(envelope, smoothing * this.#smoothed + (1 - smoothing) * envelope);
    }
    this.#start = this.#lastTime;
    this.#peak = this.#seats;
    this.#sum = 0;
    this.#sumOfSquares = 0;
    return { peak, smoothed: this.#smoothed };
  }

  #measure(): void {
    const now = this.#clock.now();
    this.#sum += this.#seats * (now - this.#lastTime);
    this.#sumOfSquares += this.#seats ** 2 * (now - this.#lastTime);
    this.#lastTime = now;
  }
}
