import type { Clock } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "./cluster-client";
import type { RecordEvent } from "./event-recorder";

const maxRememberedEvents = 4_096;
/** A repeated event is written at most this often, in ms. */
const minInterval = 5_000;

/** The recorder of runs that began in release 1.3 or earlier. Its requests must not change. */
export function newLegacyEventRecorder(
  client: ClusterClient,
  clock: Clock,
  component: string,
): RecordEvent {
  const recentEvents = new Map<
    string,
    { readonly name: string; count: number; writtenAt: number }
  >();
  let serial = 0;
  return ({ apiVersion, kind, metadata: { name, namespace, uid } = {} }, type, reason, message) => {
    const events = client.events(namespace ?? "default");
    const key = `${uid} ${reason} ${message}`;
    const now = clock.now();
    const lastTimestamp = timestamp(now);
    const forget = () => recentEvents.delete(key);
    const earlierEvent = recentEvents.get(key);
    if (earlierEvent) {
      const count = ++earlierEvent.count;
      if (now - earlierEvent.writtenAt < minInterval) return;
      earlierEvent.writtenAt = now;
      events
        .patch(earlierEvent.name, "application/merge-patch+json", { count, lastTimestamp })
        .catch(forget);
      return;
    }
    const suffix = (Math.floor(Math.abs(now)) * 4096 + (serial++ % 4096))
      .toString(16)
      .padStart(14, "0");
    const metadata = { name: `${name}.${suffix}` };
    if (recentEvents.size >= maxRememberedEvents) recentEvents.clear();
    recentEvents.set(key, { ...metadata, count: 1, writtenAt: now });
    events
      .create({
        metadata,
        type,
        reason,
        message,
        lastTimestamp,
        involvedObject: { apiVersion, kind, name, namespace, uid },
        source: { component },
        firstTimestamp: lastTimestamp,
        count: 1,
      })
      .catch(forget);
  };
}
