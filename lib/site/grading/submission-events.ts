import { database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import type { SubmissionResult } from "@/lib/progress";
import { jobKinds } from "@/lib/progress/job-kinds";
import { readQueueOrder } from "@/lib/progress/queue-order";
import { allLabs } from "../labs";
import { onChangeOf, serverStopping } from "./events";
import { QueueWatch } from "./queue-watch";

const queueWatch = new QueueWatch(async () =>
  readQueueOrder(database(), jobKinds((await allLabs()).map(({ id }) => id))),
);
/** Proxies close idle connections. */
const HEARTBEAT_MS = 15_000;
/**
 * A new place in line is sent at once if it differs by this share from the last one sent, and
 * otherwise with the next heartbeat. Each grade would otherwise cost a write to everyone who waits.
 */
const NOTABLE_MOVE = 0.1;
/** The limit of open streams for one user. Each tab has one. */
const MOST_STREAMS = 20;

const streams = new Map<string, number>();

function countStream(person: string, change: 1 | -1): void {
  const streamCount = (streams.get(person) ?? 0) + change;
  if (streamCount > 0) streams.set(person, streamCount);
  else streams.delete(person);
}

/**
 * Streams a submission's state as server-sent events: the current state, then each change, until
 * the verdict. A client that reconnects gets the current state, so missed events do not matter.
 * Throws `too-many-requests` if `person` has too many open streams.
 */
export function submissionEvents(
  person: string,
  id: string,
  load: () => Promise<SubmissionResult>,
  signal: AbortSignal,
  watch: Pick<QueueWatch, "follow"> = queueWatch,
): Response {
  if ((streams.get(person) ?? 0) >= MOST_STREAMS)
    throw new Problem("too-many-requests", { retryAfter: 10 });

  // Not `AbortSignal.any`: the server's signal would keep a reference to every stream's signal.
  const stopSignals = [signal, serverStopping()];
  const encoder = new TextEncoder();
  let cancelled = false;
  let stop = () => undefined as void;

  const stream = new ReadableStream<Uint8Array>({
    async start(controller) {
      let lastState = "";
      let lastSent: SubmissionResult & { place?: number };
      let place: number | undefined;
      let open = true;
      countStream(person, 1);

      const send = (text: string) => {
        if (open) controller.enqueue(encoder.encode(text));
      };
      const sendSubmission = (submission: typeof lastSent) => {
        lastSent = submission;
        send(`event: submission\ndata: ${JSON.stringify(submission)}\n\n`);
      };

      const sendIfChanged = async () => {
        try {
          const submission = await load();
          const state = submission.delayed ? "delayed" : submission.state;
          if (!open || state === lastState) return;
          lastState = state;
          place = undefined;
          sendSubmission(submission);
          if (submission.state === "graded") stop();
        } catch (error) {
          console.error(`events of submission ${id}:`, error);
          stop();
        }
      };

      const unfollow = watch.follow(id, (standing) => {
        if (typeof standing === "number" && lastState === "queued") {
          place = standing;
          const sentPlace = lastSent.place ?? 0;
          if (Math.abs(place - sentPlace) >= sentPlace * NOTABLE_MOVE)
            sendSubmission({ ...lastSent, place });
        } else if (open && standing !== lastState) void sendIfChanged();
      });
      const heartbeat = setInterval(() => {
        if (place !== undefined && place !== lastSent.place) sendSubmission({ ...lastSent, place });
        else send(": still here\n\n");
      }, HEARTBEAT_MS);
      const unsubscribe = onChangeOf(id, () => void sendIfChanged());

      stop = () => {
        if (!open) return;
        open = false;
        countStream(person, -1);
        unfollow();
        clearInterval(heartbeat);
        unsubscribe();
        for (const stopSignal of stopSignals) stopSignal.removeEventListener("abort", stop);
        // Closing a stream that its reader has cancelled throws.
        if (!cancelled) controller.close();
      };

      for (const stopSignal of stopSignals) stopSignal.addEventListener("abort", stop);
      send("retry: 2000\n\n");
      await sendIfChanged();
      if (stopSignals.some((stopSignal) => stopSignal.aborted)) stop();
    },
    cancel() {
      cancelled = true;
      stop();
    },
  });

  return new Response(stream, {
    headers: {
      "content-type": "text/event-stream; charset=utf-8",
      "cache-control": "no-store, no-transform",
      "x-accel-buffering": "no",
    },
  });
}
