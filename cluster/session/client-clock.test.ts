import { expect, it } from "vitest";
import { ClientClock } from "./client-clock";

it("moves only the cluster's own times, by the same offset while the clocks jitter", () => {
  const time = "2026-01-01T00:10:00Z";
  const own = { startTime: time };
  const body = JSON.stringify({
    metadata: { creationTimestamp: time, annotations: own },
    spec: { status: own },
    data: own,
  });
  const headers = { "content-type": "application/json" };
  const request = { method: "PUT", url: "/apis/example.com/v1/notes/a", headers };
  let wallTime = Date.parse("2026-01-01T00:00:00.500Z");
  const clock = new ClientClock(
    () => 600_000,
    () => wallTime,
  );
  const moved = body.replace(time, "2026-01-01T00:00:00Z");
  for (const jitter of [0, -200, 1_500]) {
    wallTime += jitter;
    expect(clock.translateResponse(request, { status: 200, headers, body }).body).toBe(moved);
    expect(clock.translateRequest({ ...request, body: moved }).body).toBe(body);
  }
  expect(clock.translateRequest({ ...request, body: "kind: Note" }).body).toBe("kind: Note");
});
