import type { HttpRequest, HttpResponse } from "@reconcile/api";
import { dateAt, parseTime } from "@/cluster/basics/time";
import { LineReader } from "@/labs/world/http/lines";
import { timeOf } from "@/labs/world/apiserver/timestamp";

/** In ms. An object may look this much too old before the offset is corrected. */
const tolerance = 3_000;
/** In ms. The cluster's clock advances in steps, so it may be about to catch up by this much. */
const margin = 250;

/** Events, Leases and metrics have times outside their `metadata` and `status`. */
const timedResources =
  /^\/(api\/v1\/(namespaces\/[^/]+\/)?events([/?]|$)|apis\/(events|coordination|metrics)\.k8s\.io\/)/;
const timeKey = /^(time|timestamp)$|(Time|Timestamp|At)$/;
/** Lists, tables and the events of a watch hold their objects under these keys. */
const envelopeKeys = ["items", "rows", "object"];

/** Moves a timestamp by whole seconds, and keeps its fraction and its time zone. */
function moveTime(time: string, ms: number): string {
  return time.replace(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/, (seconds) => {
    const moved = dateAt(parseTime(`${seconds}Z`) + ms);
    return Number.isNaN(moved.getTime()) ? seconds : moved.toISOString().slice(0, seconds.length);
  });
}

/** Moves the times that the cluster keeps. A user's spec, data and annotations stay as they are. */
function moveTimes(json: string, url: string, ms: number): string {
  let hasMoved = false;
  function visit(value: unknown, hasTimes: boolean): void {
    if (typeof value !== "object" || value === null) return;
    if (Array.isArray(value)) return value.forEach((item) => visit(item, hasTimes));
    for (const [key, field] of Object.entries(value)) {
      if (key === "annotations") continue;
      if (hasTimes && typeof field === "string" && timeKey.test(key)) {
        Object.assign(value, { [key]: moveTime(field, ms) });
        hasMoved = true;
      } else if (hasTimes || key === "metadata" || key === "status") visit(field, true);
      else if (envelopeKeys.includes(key)) visit(field, false);
    }
  }
  try {
    const parsed: unknown = JSON.parse(json);
    visit(parsed, timedResources.test(url));
    return hasMoved ? JSON.stringify(parsed) : json;
  } catch {
    // The body is YAML, or the API server will say what is wrong with it.
    return json;
  }
}

/**
 * Translates objects' times between the cluster's clock, which skips and pauses, and the wall
 * clock, from which real clients compute ages.
 */
export class ClientClock {
  readonly #clusterTime: () => number;
  readonly #wallTime: () => number;
  #offset = 0;

  /** @param wallTime returns the client's time, as `Date.now` does */
  constructor(clusterTime: () => number, wallTime: () => number) {
    this.#clusterTime = clusterTime;
    this.#wallTime = wallTime;
  }

  translateRequest(request: HttpRequest): HttpRequest {
    const { body, url } = request;
    return body ? { ...request, body: moveTimes(body, url, -this.#updateOffset()) } : request;
  }

  translateResponse({ url }: HttpRequest, response: HttpResponse): HttpResponse {
    const { body, headers } = response;
    if (!url.startsWith("/api") || !headers["content-type"]?.includes("json")) return response;
    const translate = (json: string) => moveTimes(json, url, this.#updateOffset());
    if (typeof body === "string") return { ...response, body: translate(body) };
    const lines = new LineReader(body);
    async function read(): Promise<string | undefined> {
      const line = await lines.next();
      return line === undefined ? undefined : `${translate(line)}\n`;
    }
    return { ...response, body: { read, close: () => body.close() } };
  }

  /** The offset ignores jitter, so that the two responses that `kubectl diff` compares agree. */
  #updateOffset(): number {
    const lag = timeOf(dateAt(this.#wallTime()).toISOString()) - this.#clusterTime();
    if (lag < this.#offset || lag > this.#offset + tolerance)
      this.#offset = Math.floor((lag - margin) / 1_000) * 1_000;
    return this.#offset;
  }
}
