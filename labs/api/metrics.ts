// The metrics of a work queue, as client-go's util/workqueue/metrics.go names them. In a real controller a provider hands
// out Prometheus metrics (workqueue_depth, workqueue_adds_total …); in a lab it hands out ones that a test can read.

/** A number that can rise and fall. */
export interface GaugeMetric {
  inc(): void;
  dec(): void;
}

/** A gauge that is set directly. */
export interface SettableGaugeMetric {
  set(value: number): void;
}

/** A counter, which never decreases. */
export interface CounterMetric {
  inc(): void;
}

/** A collection of observed values. */
export interface HistogramMetric {
  observe(value: number): void;
}

/**
 * Creates the metrics for the queue called `name`. Times are in **seconds**, following the
 * Prometheus convention.
 */
export interface MetricsProvider {
  /**
   * The number of dirty items: added, and not yet returned by `get`. Unlike `len()`, it includes
   * items added again while a worker has them.
   */
  newDepthMetric(name: string): GaugeMetric;
  /** The number of accepted adds. Adding an item that is already dirty does not count. */
  newAddsMetric(name: string): CounterMetric;
  /** How long an item waited between its add and its get. */
  newLatencyMetric(name: string): HistogramMetric;
  /** How long an item was worked on: from get to done. */
  newWorkDurationMetric(name: string): HistogramMetric;
  /** The ages of all items being worked on, summed; refreshed every 500 ms. A number that grows means a stuck worker. */
  newUnfinishedWorkSecondsMetric(name: string): SettableGaugeMetric;
  /** The age of the item that has been worked on for longest; refreshed every 500 ms. */
  newLongestRunningProcessorSecondsMetric(name: string): SettableGaugeMetric;
  /** The number of delayed adds (`addAfter`, which `addRateLimited` also calls). */
  newRetriesMetric(name: string): CounterMetric;
}
