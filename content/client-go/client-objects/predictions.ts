import { sendFigure } from "@/labs/rest-client/public/predictions";
import { RESTClient } from "@/labs/rest-client/solution/rest_client";
import { ManualClock } from "@/lib/sim/manual-clock";
import { drain } from "@/lib/sim/testing/drain";

/** Logs each attempt of a GET whose first response is a 503 without `Retry-After`. */
export async function getWhileUnavailable(): Promise<string[]> {
  const { address, attempts } = await sendFigure(
    {
      verb: "GET",
      resource: "pods",
      namespace: "default",
      name: "web",
      subResource: "",
      labelSelector: "",
    },
    "unavailable",
    drain,
  );
  const path = address.map(({ text }) => text).join("");
  return [...attempts.map(({ status }) => `GET ${path} → ${status}`), `sent: ${attempts.length}`];
}

/** Starts 150 requests at once with the default rate limit, and returns when some of them are sent. */
export async function reconcileFifty(): Promise<string[]> {
  const clock = new ManualClock();
  const seconds: number[] = [];
  const client = new RESTClient(
    {
      clock,
      roundTripper: async () => {
        seconds.push(Math.round(clock.now()) / 1000);
        return { status: 200, headers: { "content-type": "application/json" }, body: "{}" };
      },
    },
    "",
    "v1",
  );
  const requests = Array.from({ length: 150 }, () => client.get().resource("pods").do());
  for (await drain(); clock.next() < Infinity; await drain()) clock.advanceTo(clock.next());
  await Promise.all(requests);
  return [10, 11, 150].map((n) => `request ${n}: ${seconds[n - 1]} s`);
}
