import process from "node:process";
import { setImmediate } from "node:timers/promises";
import type { RunObserver } from "../harness/observed-run";
import { endsRun, type GuestApi, type StartOptions } from "../harness/protocol";
import { Rejections } from "../rejections";

// The listeners stay, because a rejection may be reported after its run has ended.
const rejections = new Rejections<Promise<unknown>, unknown>();
const recordRejection = (reason: unknown, promise: Promise<unknown>) =>
  rejections.add(promise, reason);

/** Runs the tests of a bundle that was evaluated in this thread, and passes on their events. */
export async function pumpTests(
  api: GuestApi,
  start: StartOptions,
  onEvents: (json: string) => void,
  observer?: RunObserver,
): Promise<void> {
  if (!process.listeners("unhandledRejection").includes(recordRejection)) {
    process.on("unhandledRejection", recordRejection);
    process.on("rejectionHandled", (promise) => rejections.handled(promise));
  }
  api.start(JSON.stringify(start), observer);
  for (let json = ""; !endsRun(json);) {
    await setImmediate();
    // Unhandled rejections are reported only after a pump has returned an empty list of events.
    if (json === "[]") for (const reason of rejections.take()) api.rejected(reason);
    json = api.pump();
    if (json !== "" && json !== "[]") onEvents(json);
  }
}
