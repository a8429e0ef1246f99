import type { BodyStream, Clock, Pod } from "@reconcile/api";
import { LineReader } from "@/labs/world/http/lines";
import { isTrue } from "./handlers/options";

/** How often the mirror pods are compared with what the client has seen, in ms. */
const period = 250;

/** Adds the changes of the selected mirror pods to a watch of the stored pods. */
export function withMirrorEvents(
  stored: BodyStream,
  query: ReadonlyMap<string, string>,
  selected: () => Pod[],
  clock: Clock,
): BodyStream {
  const byUid = () => new Map(selected().map((pod) => [pod.metadata?.uid, pod]));
  const lines = new LineReader(stored);
  const queue: string[] = [];
  /** A client resumes from the version of its last event, so a mirror pod's event repeats the latest one of the stored pods. */
  let version = Number(query.get("resourceVersion")) || 0;
  const sendsAll = query.has("sendInitialEvents")
    ? isTrue(query.get("sendInitialEvents"))
    : !version;
  let known = sendsAll ? new Map<string | undefined, Pod>() : byUid();
  let wake = () => {};
  let nextLine: Promise<void> | undefined;
  let isOver = false;

  function send(type: string, pod: Pod): void {
    const metadata = { ...pod.metadata, ...(version && { resourceVersion: String(version) }) };
    queue.push(JSON.stringify({ type, object: { ...pod, metadata } }));
  }

  function compare(): void {
    const now = byUid();
    for (const [uid, pod] of known) if (!now.has(uid)) send("DELETED", pod);
    for (const [uid, pod] of now)
      if (known.get(uid) !== pod) send(known.has(uid) ? "MODIFIED" : "ADDED", pod);
    known = now;
  }

  function forward(line: string | undefined): void {
    if (line === undefined) isOver = true;
    else {
      queue.push(line);
      const { object } = JSON.parse(line) as { object: Pod };
      version = Math.max(version, Number(object.metadata?.resourceVersion) || 0);
    }
    nextLine = undefined;
    wake();
  }

  // These have changed since the version that the client starts from.
  for (const pod of known.values())
    if (Number(pod.metadata?.resourceVersion) > version) send("MODIFIED", pod);

  function poll(): void {
    if (isOver) return;
    compare();
    wake();
    clock.setTimer(period, poll);
  }

  poll();

  return {
    async read() {
      while (queue.length === 0 && !isOver) {
        nextLine ??= lines.next().then(forward, () => forward(undefined));
        await new Promise<void>((resolve) => (wake = resolve));
      }
      return queue.length > 0 ? `${queue.splice(0).join("\n")}\n` : undefined;
    },
    close() {
      isOver = true;
      stored.close();
      wake();
    },
  };
}
