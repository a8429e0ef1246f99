import type { Status } from "@/cluster/session/worker/protocol";

/** Whether the panels would draw two statuses alike. The clock moves with each tick, but the page shows only whole seconds. */
export function looksSame(status: Status, before: Status | undefined): boolean {
  return before !== undefined && describe(status) === describe(before);
}

const toSeconds = (ms: number): number => Math.floor(ms / 1_000);

function describe({ snapshot, incident, ...rest }: Status): string {
  return JSON.stringify({
    ...rest,
    snapshot: { ...snapshot, now: toSeconds(snapshot.now) },
    incident: incident && { ...incident, elapsed: toSeconds(incident.elapsed) },
  });
}
