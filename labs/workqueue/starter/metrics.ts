import type { Clock, MetricsProvider, TypedQueueConfig } from "@reconcile/api";

/**
 * How often the two "unfinished work" metrics are refreshed, in milliseconds.
 */
const unfinishedWorkUpdatePeriod = 500;

/**
 * Records a work queue's metrics, like client-go's `defaultQueueMetrics`. The queue only has to
 * call each method at the right time. Without a name or a provider in the configuration, the calls
 * do nothing.
 */
export class QueueMetrics<T> {
  readonly #clock: Clock;
  readonly #metrics: ReturnType<typeof makeMetrics> | undefined;
  readonly #addTimes = new Map<T, number>();
  readonly #processingStartTimes = new Map<T, number>();
  #stopped = false;
  #updating = false;

  constructor({ clock, name, metricsProvider }: TypedQueueConfig) {
    this.#clock = clock;
    if (name !== undefined && metricsProvider !== undefined)
      this.#metrics = makeMetrics(name, metricsProvider);
  }

  /** Records that one more run of the item is owed, and raises the depth. */
  add(item: T): void {
    if (this.#metrics === undefined) return;
    this.#metrics.adds.inc();
    this.#metrics.depth.inc();
    if (!this.#addTimes.has(item)) this.#addTimes.set(item, this.#clock.now());
  }

  /** Records the start of a run, and lowers the depth. */
  get(item: T): void {
    if (this.#metrics === undefined) return;
    this.#metrics.depth.dec();
    this.#processingStartTimes.set(item, this.#clock.now());
    const added = this.#addTimes.get(item);
    if (added !== undefined) this.#metrics.latency.observe(this.#secondsSince(added));
    this.#addTimes.delete(item);
    this.#keepUpdating();
  }

  /** Records the end of a run. */
  done(item: T): void {
    if (this.#metrics === undefined) return;
    const started = this.#processingStartTimes.get(item);
    if (started !== undefined) this.#metrics.workDuration.observe(this.#secondsSince(started));
    this.#processingStartTimes.delete(item);
  }

  /** Call this when an item is scheduled to be added later. */
  retry(): void {
    this.#metrics?.retries.inc();
  }

  /** Call this when a shutdown begins. It stops updating the "unfinished work" metrics. */
  stop(): void {
    this.#stopped = true;
  }

  #secondsSince(start: number): number {
    return (this.#clock.now() - start) / 1000;
  }

  /**
   * Updates the metrics regularly as long as there is work in progress.
   * Otherwise there is no timer, because nothing would change. (client-go's
   * ticker runs from the creation of the queue to its shutdown.)
   */
  #keepUpdating(): void {
    if (this.#updating || this.#stopped) return;
    this.#updating = true;
    this.#clock.setTimer(unfinishedWorkUpdatePeriod, () => {
      this.#updating = false;
      if (this.#stopped) return;
      this.#updateUnfinishedWork();
      if (this.#processingStartTimes.size > 0) this.#keepUpdating();
    });
  }

  #updateUnfinishedWork(): void {
    const ages = [...this.#processingStartTimes.values()].map((start) => this.#secondsSince(start));
    this.#metrics?.unfinishedWorkSeconds.set(ages.reduce((sum, age) => sum + age, 0));
    this.#metrics?.longestRunningProcessor.set(Math.max(0, ...ages));
  }
}

function makeMetrics(name: string, provider: MetricsProvider) {
  return {
    depth: provider.newDepthMetric(name),
    adds: provider.newAddsMetric(name),
    latency: provider.newLatencyMetric(name),
    workDuration: provider.newWorkDurationMetric(name),
    unfinishedWorkSeconds: provider.newUnfinishedWorkSecondsMetric(name),
    longestRunningProcessor: provider.newLongestRunningProcessorSecondsMetric(name),
    retries: provider.newRetriesMetric(name),
  };
}
