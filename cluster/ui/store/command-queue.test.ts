import { expect, it } from "vitest";
import type { Status } from "@/cluster/session/worker/protocol";
import { CommandQueue } from "./command-queue";

const at = (now: number, rest: Partial<Status> = {}) =>
  ({ isBusy: false, isUrgent: false, snapshot: { now }, ...rest }) as Status;

it("runs commands in order, two seconds apart, and interrupts only a watch", () => {
  const queue = new CommandQueue();
  const wait = "kubectl rollout status deploy/web";
  const watch = "kubectl get pods -w";
  for (const line of [wait, watch, "ls"]) queue.add(line);
  expect(queue.next(at(0, { isBusy: true, isUrgent: true }), "")).toBeUndefined();
  expect(queue.next(at(5_000), "")).toEqual({ type: "run", line: wait });
  expect(queue.next(at(9_000, { isBusy: true }), wait)).toBeUndefined();
  expect(queue.next(at(10_000), wait)).toEqual({ type: "run", line: watch });
  expect(queue.next(at(10_500, { isBusy: true }), watch)).toEqual({ type: "skip", ms: 1_500 });
  expect(queue.next(at(12_000, { isBusy: true }), watch)).toEqual({ type: "interrupt" });
  expect(queue.next(at(12_100), watch)).toEqual({ type: "run", line: "ls" });
  expect(queue.next(at(20_000, { isBusy: true }), watch)).toBeUndefined();
});
