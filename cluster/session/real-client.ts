/** Serves a program outside the simulation, such as real kubectl. In a mission, its changes are the student's. */
import type { HttpRequest, HttpResponse } from "@reconcile/api";
import { dateAt, parseTime } from "@/cluster/basics/time";
import { realClient } from "@/cluster/live/live-cluster";
import { observeWrite } from "@/cluster/tools/terminal/observe-write";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import type { Session } from "./session";

/** A review waits this many virtual ms after a change, because one command may send several requests. */
const quietTime = 2_000;

const eventsUrl = /^\/(api|apis\/events\.k8s\.io)\/v1\/(namespaces\/[^/]+\/)?events([/?]|$)/;
const eventTime =
  /(?<="(?:(?:creation|first|last|deprecatedFirst|deprecatedLast)Timestamp|eventTime|lastObservedTime)":")\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d/g;

/** Moves the times in the JSON of Events by whole seconds. */
const withTimesMoved = (json: string, ms: number): string =>
  json.replace(eventTime, (time) => {
    const moved = dateAt(parseTime(`${time}Z`) + Math.round(ms / 1_000) * 1_000);
    return Number.isNaN(moved.getTime()) ? time : moved.toISOString().slice(0, time.length);
  });

/** Passes the body through `map`, or each chunk if it is a stream. */
function withBody(response: HttpResponse, map: (text: string) => string): HttpResponse {
  const { body } = response;
  if (typeof body === "string") return { ...response, body: map(body) };
  const read = () => body.read().then((chunk) => chunk && map(chunk));
  return { ...response, body: { read, close: () => body.close() } };
}

/** @param wallClock returns the client's time, as `Date.now` does */
export async function sendFromRealClient(
  session: Session,
  request: HttpRequest,
  wallClock: () => number,
): Promise<HttpResponse> {
  const { live, attempt } = session;
  const { sim } = live;
  // A change could repair what the review breaks, so it waits, as a command in the terminal does.
  while (request.method !== "GET" && attempt?.reviewer?.isRunning) await sim.clock.sleep(100);

  function noteChange(): void {
    const command = attempt?.noteCommand(realClient(request).command);
    command?.onChange?.();
    // The end of a job makes the review look for harm now, before the next request can be blamed for it.
    command?.onJob?.(Promise.resolve());
    attempt?.check();
    if (command) void sim.clock.sleep(quietTime).then(command.onReturn);
  }

  // kubectl computes an Event's age from its own clock, and the cluster's runs ahead of that with each skip.
  const isEvent = eventsUrl.test(request.url);
  const lag = () => timeOf(dateAt(wallClock()).toISOString()) - sim.now;
  const response = live.roundTrip(
    isEvent && request.body ? { ...request, body: withTimesMoved(request.body, -lag()) } : request,
  );
  observeWrite(request, response, noteChange);
  if (isEvent) return withBody(await response, (json) => withTimesMoved(json, lag()));
  if (!/\/(exec|attach)\?/.test(request.url)) return response;
  return withBody(await response, (events) => {
    if (events.includes('{"isChange":true}')) noteChange();
    return events;
  });
}
