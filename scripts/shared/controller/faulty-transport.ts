import {
  newServiceUnavailable,
  type BodyStream,
  type Clock,
  type Random,
  type RoundTripper,
} from "@reconcile/api";
import { readRequest, type ApiRequest } from "@/labs/world/apiserver/request";
import { errorResponse } from "@/labs/world/apiserver/responses";

export type Fault = "unavailable" | "conflict" | "lostResponse" | "crash" | "lag" | "brokenWatch";

export interface Surroundings {
  /** The controller's own clock. It stops at a crash, and with it all requests and watches. */
  readonly clock: Clock;
  readonly random: Random;
  /** Decides whether one of these faults happens now. */
  draw(...faults: Fault[]): Fault | undefined;
  /** Makes somebody else change the object just before this update. */
  causeConflict(request: ApiRequest): void;
  onRequest(request: ApiRequest, status: number, fault: Fault | undefined): void;
  onWatchFault(request: ApiRequest, fault: Fault): void;
}

export const isWrite = ({ verb }: ApiRequest): boolean => !["get", "list", "watch"].includes(verb);

/** Wraps the transport from a controller to the API server, and adds latency and faults. */
export function faultyTransport(server: RoundTripper, surroundings: Surroundings): RoundTripper {
  const { clock, random } = surroundings;
  const simulateLatency = () => clock.sleep(random.int(2, 20));

  function faultyWatch(request: ApiRequest, body: BodyStream): BodyStream {
    return {
      close: () => body.close(),
      async read() {
        const event = await body.read();
        await simulateLatency();
        const fault = event === undefined ? undefined : surroundings.draw("lag", "brokenWatch");
        if (fault === undefined) return event;
        surroundings.onWatchFault(request, fault);
        await clock.sleep(random.int(100, 2_000));
        if (fault === "lag") return event;
        body.close();
        return undefined;
      },
    };
  }

  return async (http) => {
    await simulateLatency();
    const request = readRequest(http);
    if (request === undefined) return server(http);
    const possible: Fault[] = ["unavailable"];
    if (isWrite(request)) possible.push("lostResponse", "crash");
    if (request.verb === "update") possible.push("conflict");
    const fault = surroundings.draw(...possible);
    if (fault === "conflict") surroundings.causeConflict(request);
    const response =
      fault === "unavailable"
        ? errorResponse(newServiceUnavailable("the server is overloaded"))
        : await server(http);
    surroundings.onRequest(request, response.status, fault);
    await simulateLatency();
    if (fault === "lostResponse") throw new Error("connection reset by peer");
    const { body } = response;
    return typeof body === "string" ? response : { ...response, body: faultyWatch(request, body) };
  };
}
