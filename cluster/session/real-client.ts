/** Serves a program outside the simulation, such as real kubectl. In a mission, its changes are the student's. */
import type { HttpRequest, HttpResponse } from "@reconcile/api";
import { realClient } from "@/cluster/live/live-cluster";
import { observeWrite } from "@/cluster/tools/terminal/observe-write";
import type { ClientClock } from "./client-clock";
import type { Session } from "./session";

/** A review waits this many virtual ms after a change, because one command may send several requests. */
const quietTime = 2_000;

/** Passes the body through `map`, or each chunk if it is a stream. */
function withBody(response: HttpResponse, map: (text: string) => string): HttpResponse {
  const { body } = response;
  if (typeof body === "string") return { ...response, body: map(body) };
  const read = () => body.read().then((chunk) => chunk && map(chunk));
  return { ...response, body: { read, close: () => body.close() } };
}

/** @param clock is absent if the request's times are already on the cluster's clock */
export async function sendFromRealClient(
  session: Session,
  request: HttpRequest,
  clock?: ClientClock,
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

  const response = live.roundTrip(clock?.translateRequest(request) ?? request);
  observeWrite(request, response, noteChange);
  if (!/\/(exec|attach)\?/.test(request.url))
    return clock ? clock.translateResponse(request, await response) : response;
  return withBody(await response, (events) => {
    if (events.includes('{"isChange":true}')) noteChange();
    return events;
  });
}
