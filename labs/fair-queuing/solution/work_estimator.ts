import type { RequestInfo } from "@reconcile/api";
import type { WorkEstimate } from "./flow_request";
import { queryOf } from "./query";

/** Given. Estimates how many seats a request needs (util/flowcontrol/request). */

/** The number of objects of a resource, and their average size in bytes. */
export interface ObjectStats {
  readonly objectCount: number;
  readonly averageSize: number;
}

/** The estimator's data sources. */
export interface WorkSources {
  /** Returns `stale` if the statistics are out of date, or undefined for an unknown resource. */
  statsOf(resource: string): ObjectStats | "stale" | undefined;
  /** Returns the number of watches that this request's change would notify. */
  watchersOf(info: RequestInfo): number;
  /**
   * Whether the watch cache can serve lists of the latest state. This requires etcd's progress
   * notifications.
   */
  readonly cacheReadsNewest: boolean;
}

const bytesPerSeat = 100_000;
/** The maximum memory used by a list from the watch cache, which is streamed in chunks. */
const cacheMemory = 1_000_000;
/** The largest object that etcd accepts. */
const maxObjectSize = 1_500_000;
const maxListSeats = 100;
const maxMutatingSeats = 10;
const watchersPerSeat = 10;
/** How long it takes, in ms, to notify the number of watchers that one seat can handle. */
const eventDuration = 5;

/** @param maxSeats the most seats that one request may take in this level, or 0 for no limit */
export function estimateWork(
  info: RequestInfo | undefined,
  url: string,
  maxSeats: number,
  sources: WorkSources,
): WorkEstimate {
  const atMost = (limit: number) => (maxSeats === 0 ? limit : Math.min(maxSeats, limit));
  if (info === undefined) return reading(atMost(maxListSeats));
  switch (info.verb) {
    case "list":
    case "watch":
      return reading(listSeats(info, url, atMost(maxListSeats), sources));
    case "create":
    case "update":
    case "patch":
    case "delete":
      return writing(info, atMost(maxMutatingSeats), sources);
    default:
      return reading(1);
  }
}

function reading(initialSeats: number): WorkEstimate {
  return { initialSeats, finalSeats: 0, additionalLatency: 0 };
}

/** A write takes one seat. Notifying many watchers takes more seats after the response. */
function writing(info: RequestInfo, maxSeats: number, sources: WorkSources): WorkEstimate {
  // Creating a token changes no object, so no watcher is notified.
  const isSilent = info.resource === "serviceaccounts" && info.subresource === "token";
  const watchers = isSilent ? 0 : sources.watchersOf(info);
  if (watchers < watchersPerSeat) return reading(1);
  const seats = Math.ceil(watchers / watchersPerSeat);
  const finalSeats = Math.min(seats, maxSeats);
  // With fewer seats, the same work takes longer.
  return { initialSeats: 1, finalSeats, additionalLatency: (seats * eventDuration) / finalSeats };
}

/** One seat per 100 kB of objects held in memory. */
function listSeats(
  info: RequestInfo,
  url: string,
  maxSeats: number,
  { statsOf, cacheReadsNewest }: WorkSources,
): number {
  const { query } = queryOf(url);
  const numbers = [query.get("limit"), query.get("timeoutSeconds")];
  if (numbers.some((value = "0") => !/^[+-]?\d+$/.test(value))) return maxSeats;
  const version = query.get("resourceVersion") ?? "";
  const isWatch = info.verb === "watch";
  // This watch sends only new changes, with no initial objects.
  if (isWatch && !isTrue(query.get("sendInitialEvents")) && version !== "" && version !== "0")
    return 1;
  const limit = Number(query.get("limit") ?? 0);
  const fromCache = isWatch || cacheAnswers(query, limit, cacheReadsNewest);

  const stats = statsOf(info.apiGroup === "" ? info.resource : `${info.resource}.${info.apiGroup}`);
  // An unknown resource may be served by another server, which leaves little work for this one.
  if (stats === undefined) return 1;
  const count = stats === "stale" ? 1_000_000_000 : stats.objectCount;
  const knownSize = stats === "stale" ? 0 : stats.averageSize;
  const size = knownSize <= 0 && count !== 0 ? maxObjectSize : knownSize;
  const page = limit > 0 ? Math.min(limit, count) : count;
  const selects = query.has("fieldSelector") || query.has("labelSelector");
  let loaded = page;
  if (info.name !== "") loaded = 1;
  // Pages are read from etcd until enough objects match.
  else if (!fromCache && selects) loaded = Math.max(page, Math.floor(count / 2));
  const memory = fromCache ? Math.min(loaded * size, cacheMemory) : loaded * size;
  return Math.min(Math.max(1, Math.ceil(memory / bytesPerSeat)), maxSeats);
}

/** Whether a list is served from the watch cache (storage/cacher/delegator). */
function cacheAnswers(
  query: ReadonlyMap<string, string>,
  limit: number,
  cacheReadsNewest: boolean,
): boolean {
  const version = query.get("resourceVersion") ?? "";
  switch (query.get("resourceVersionMatch") ?? "") {
    case "NotOlderThan":
      return true;
    case "":
      if ((query.get("continue") ?? "") !== "") return false;
      if (version === "") return cacheReadsNewest;
      return version === "0" || limit <= 0;
    default:
      return false;
  }
}

function isTrue(value: string | undefined): boolean {
  return value !== undefined && value !== "0" && value.toLowerCase() !== "false";
}
