import { vi } from "vitest";
import { minuteMs } from "@/lib/classes/basics/time";

/** Advances Vitest's fake clock. */
export function wait(minutes: number): void {
  vi.advanceTimersByTime(minutes * minuteMs);
}
