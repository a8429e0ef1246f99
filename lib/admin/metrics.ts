import { AggregatorRegistry, Gauge, Histogram, Registry } from "prom-client";
import type { Environment } from "@/lib/config";
import type { Database } from "@/lib/db";
import { readStorage } from "@/lib/db/storage";
import { queueState } from "@/lib/progress/queue-order";
import { liveProcesses } from "./processes";

/** What one process measures. Its heartbeat takes the numbers to the database, so any web process can report the whole site. */
export class ProcessMetrics {
  readonly #registry = new Registry();
  readonly requests = new Histogram({
    name: "reconcile_request_seconds",
    help: "Time to answer an HTTP request.",
    labelNames: ["kind", "status"],
    buckets: [0.005, 0.025, 0.1, 0.3, 1, 5],
    registers: [this.#registry],
  });
  readonly grades = new Histogram({
    name: "reconcile_grade_seconds",
    help: "Time to grade a submission, without its wait in the queue.",
    labelNames: ["verdict"],
    buckets: [0.1, 0.3, 1, 3, 10, 60],
    registers: [this.#registry],
  });
  readonly #memory = gauge(this.#registry, "memory_bytes", "Resident memory, without sandboxes.");

  constructor(name: string) {
    this.#registry.setDefaultLabels({ process: name });
  }

  async snapshot(): Promise<string> {
    this.#memory.set(process.memoryUsage.rss());
    return JSON.stringify(await this.#registry.getMetricsAsJSON());
  }
}

/** The metrics of all processes and of the database, in Prometheus's text format. */
export async function siteMetrics(
  db: Database,
  env: Pick<Environment, "database">,
): Promise<string> {
  const [processes, queue, storage, backup] = await Promise.all([
    liveProcesses(db),
    queueState(db),
    readStorage(db, env.database),
    db.auditEntry.findFirst({ where: { action: "backup" }, orderBy: { at: "desc" } }),
  ]);
  const registry = AggregatorRegistry.aggregate(
    processes.map(({ metrics }) => JSON.parse(metrics) as object),
  ) as Registry;
  const set = (name: string, help: string, value: number | null) => {
    if (value !== null) gauge(registry, name, help).set(value);
  };
  set("queue_waiting", "Submissions waiting for a grader.", queue.waiting);
  set("queue_running", "Submissions being graded.", queue.running);
  set("queue_oldest_seconds", "Age of the oldest waiting submission.", queue.oldestSeconds);
  set("database_bytes", "Size of the database.", storage.databaseBytes);
  set("disk_free_bytes", "Free space on the SQLite database's disk.", storage.freeBytes);
  set(
    "backup_timestamp_seconds",
    "When the site last made a backup.",
    (backup?.at.getTime() ?? 0) / 1000,
  );
  const graders = gauge(registry, "graders", "Graders that work.");
  const running = gauge(registry, "processes", "Running processes.", ["role", "version"]);
  for (const { role, version, ...each } of processes) {
    running.inc({ role, version });
    if (!each.problem) graders.inc(each.graders);
  }
  return registry.metrics();
}

function gauge(registry: Registry, name: string, help: string, labelNames: string[] = []): Gauge {
  return new Gauge({ name: `reconcile_${name}`, help, labelNames, registers: [registry] });
}
