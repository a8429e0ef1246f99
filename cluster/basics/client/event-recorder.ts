import {
  errorToAPIStatus,
  isAlreadyExists,
  isNotFound,
  isTooManyRequests,
  type Clock,
  type Event,
  type KubernetesObject,
} from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "./cluster-client";
import { formatEventName, formatMicroTime, newEventClock, type EventClock } from "./event-time";

/**
 * Writes what `kubectl describe` lists under Events. It never waits and never fails.
 * @param time in ms, by default now. An event that reports a write has the time at which the request
 * was sent, because other components may react to the write before its response arrives.
 */
export type RecordEvent = (
  object: KubernetesObject,
  type: "Normal" | "Warning",
  reason: string,
  message: string,
  time?: number,
) => void;

/** An Event with its repeats. */
interface EventSeries {
  readonly first: Event;
  count: number;
  /** The time of the latest repeat, in µs. */
  lastTime: number;
  isStored: boolean;
  isWriting: boolean;
  /** When the latest write began, in ms. */
  writtenAt: number;
}

const maxRememberedEvents = 4_096;
/** A repeated event is written at most this often, in ms. */
const minInterval = 5_000;
/** client-go's limits for an API server that doesn't respond. The delay is in ms. */
const maxTries = 12;
const retryDelay = 10_000;

/**
 * Repeats raise the count of one Event instead of adding more (client-go/tools/record).
 * @param eventClock a cluster's components share it, so that their Events' names never collide
 */
export function newEventRecorder(
  client: ClusterClient,
  clock: Clock,
  component: string,
  eventClock: EventClock = newEventClock(),
): RecordEvent {
  const recentEvents = new Map<string, EventSeries>();
  return (object, type, reason, message, ms = clock.now()) => {
    const { apiVersion, kind, metadata: { name, namespace, uid } = {} } = object;
    const key = `${uid} ${reason} ${message}`;
    const time = eventClock(ms);
    const series = recentEvents.get(key) ?? {
      first: {
        metadata: { name: formatEventName(name, time) },
        involvedObject: { apiVersion, kind, name, namespace, uid },
        type,
        reason,
        message,
        source: { component },
        firstTimestamp: timestamp(ms),
      },
      count: 0,
      lastTime: time,
      isStored: false,
      isWriting: false,
      writtenAt: -Infinity,
    };
    series.count++;
    series.lastTime = Math.max(series.lastTime, time);
    // A Map keeps the order of insertion, so its first key is the least recently used.
    recentEvents.delete(key);
    recentEvents.set(key, series);
    if (recentEvents.size > maxRememberedEvents)
      recentEvents.delete(recentEvents.keys().next().value!);
    if (!series.isWriting) void writeUntilCurrent(client, clock, series);
  };
}

/** Writes the series, and again as long as it has been repeated since. */
async function writeUntilCurrent(
  client: ClusterClient,
  clock: Clock,
  series: EventSeries,
): Promise<void> {
  series.isWriting = true;
  let writtenCount = 0;
  let failures = 0;
  while (writtenCount < series.count && failures < maxTries) {
    const wait = series.writtenAt + minInterval - clock.now();
    if (wait > 0) await clock.sleep(wait);
    series.writtenAt = clock.now();
    const { count } = series;
    try {
      await storeSeries(client, series);
      writtenCount = count;
      failures = 0;
    } catch (error) {
      if (!isTemporary(error)) break;
      failures++;
      await clock.sleep(retryDelay);
    }
  }
  series.isWriting = false;
}

async function storeSeries(client: ClusterClient, series: EventSeries): Promise<void> {
  const { first, count, lastTime } = series;
  const events = client.events(first.involvedObject.namespace ?? "default");
  const latest = {
    count,
    lastTimestamp: timestamp(lastTime / 1_000),
    ...(count > 1 && { series: { count, lastObservedTime: formatMicroTime(lastTime) } }),
  };
  const create = () => events.create({ ...first, ...latest });
  const patch = () => events.patch(first.metadata.name!, "application/merge-patch+json", latest);
  try {
    await (series.isStored ? patch() : create());
  } catch (error) {
    // Somebody may have deleted the Event, or a request whose response was lost may have created it.
    if (series.isStored && isNotFound(error)) await create();
    else if (isAlreadyExists(error)) await patch();
    else throw error;
  }
  series.isStored = true;
}

/** An error without a response counts as status 500. */
function isTemporary(error: unknown): boolean {
  return isTooManyRequests(error) || errorToAPIStatus(error).code! >= 500;
}
