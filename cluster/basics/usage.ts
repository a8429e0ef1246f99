/** The memory and CPU that a simulated program uses over time. Memory is in bytes, CPU in millicores, and time in ms. */

export const mebibyte: number = 2 ** 20;

/** A program's needs. An absent amount is zero. */
export interface Usage {
  /** Its memory once it has started. */
  readonly memory?: number;
  /** The time that it needs to start, with a whole core. */
  readonly startup?: number;
  /** Its memory during the start, if that is more than `memory`. */
  readonly peak?: number;
  /** The memory that it adds each second after the start. */
  readonly leak?: number;
  /** The memory that it adds for each request. */
  readonly perRequest?: number;
  /** The time after which it frees a request's memory. It never does if this is absent or zero. */
  readonly heldFor?: number;
  /** The most that `leak` and `perRequest` add together. There is no maximum if it is absent or zero. */
  readonly maxGrowth?: number;
  /** The CPU that it tries to use after the start. */
  readonly cpu?: number;
}

/** A straight piece of a memory curve, from some moment on. */
export interface Segment {
  readonly bytes: number;
  /** In bytes per ms. */
  readonly slope: number;
  /** The time at which the next piece begins. */
  readonly until: number;
}

/** The speed at which a program without a start-up phase fills its memory, in bytes per ms. */
const fillRate = mebibyte;
const oneCore = 1_000;

/** A running program. Its usage is computed from the time, so nothing has to update it. */
export class Consumer {
  /** The time at which its start-up is over. */
  readonly readyAt: number;
  readonly #usage: Usage;
  readonly #startedAt: number;
  /** The requests whose memory is never freed. */
  #requests = 0;
  /** The times at which the other requests' memory is freed, earliest first. */
  #releases: number[] = [];

  /** @param cpuLimit less than one core prolongs the start-up */
  constructor(usage: Usage, now: number, cpuLimit: number) {
    const { startup = 0, memory = 0 } = usage;
    this.#usage = usage;
    this.#startedAt = now;
    const duration = startup > 0 ? startup * Math.max(1, oneCore / cpuLimit) : memory / fillRate;
    this.readyAt = now + Math.ceil(duration);
  }

  /** Whether the request has added to its memory. */
  serve(now: number): boolean {
    const { perRequest, heldFor } = this.#usage;
    if (heldFor) this.#releases = [...this.#releases.filter((at) => at > now), now + heldFor];
    else this.#requests++;
    return Boolean(perRequest);
  }

  isStartingAt(time: number): boolean {
    return Boolean(this.#usage.startup) && time < this.readyAt;
  }

  /** The CPU that it would use without a limit. */
  demandAt(time: number): number {
    return this.isStartingAt(time) ? oneCore : (this.#usage.cpu ?? 0);
  }

  /** Assumes that no further requests come. */
  memoryAt(time: number): Segment {
    const { memory = 0, peak = 0, leak = 0, perRequest = 0, maxGrowth } = this.#usage;
    if (time < this.readyAt) {
      // It reaches its peak halfway through the start-up, and holds it until the end.
      const peakBytes = Math.max(memory, peak);
      const riseTime = Math.ceil((this.readyAt - this.#startedAt) / 2);
      const peakAt = this.#startedAt + riseTime;
      return time < peakAt
        ? {
            bytes: (peakBytes * (time - this.#startedAt)) / riseTime,
            slope: peakBytes / riseTime,
            until: peakAt,
          }
        : { bytes: peakBytes, slope: 0, until: this.readyAt };
    }
    // A slower leak than one byte a second would be lost in rounding, and the kernel would wake up every ms.
    const slope = Math.ceil(leak) / 1_000;
    const growthLimit = maxGrowth || Infinity;
    const pendingReleases = this.#releases.filter((at) => at > time);
    const [release = Infinity] = pendingReleases;
    const growth =
      slope * (time - this.readyAt) + perRequest * (this.#requests + pendingReleases.length);
    if (growth >= growthLimit) return { bytes: memory + growthLimit, slope: 0, until: release };
    const until = Math.min(release, time + Math.ceil((growthLimit - growth) / slope));
    return { bytes: memory + growth, slope, until };
  }
}

export function sumOf(segments: readonly Segment[]): Segment {
  return segments.reduce(
    (sum, { bytes, slope, until }) => ({
      bytes: sum.bytes + bytes,
      slope: sum.slope + slope,
      until: Math.min(sum.until, until),
    }),
    { bytes: 0, slope: 0, until: Infinity },
  );
}

/** The first time, from `now` on, at which a memory curve is above a level. Infinity if it never is. */
export function firstTimeAbove(level: number, at: (time: number) => Segment, now: number): number {
  for (let time = now; time < Infinity && level < Infinity;) {
    const { bytes, slope, until } = at(time);
    if (bytes > level) return time;
    const crossing = slope > 0 ? time + Math.floor((level - bytes) / slope) + 1 : Infinity;
    if (crossing < until) return crossing;
    time = until;
  }
  return Infinity;
}
