import { expect, it } from "vitest";
import type { TraceKind } from "@/lib/sim";
import { traceOf } from "../model/testing";
import { modelOf } from "../model/trace-model";
import { planOf } from "./plan";

it("leaves the simulation's lane out of a compact picture when it holds only remarks and timers", () => {
  const rows = (kind: TraceKind, compact: boolean) => {
    const trace = traceOf(
      ["n1"],
      [
        [0, "n1", "start"],
        [1, "", kind],
      ],
    );
    const input = { width: 300, compact, unit: 1, hidden: new Set<string>(), longestName: 40 };
    return planOf(modelOf(trace), input).rows;
  };
  expect(rows("note", true)).toEqual([-1, 0]);
  expect(rows("timer", true)).toEqual([-1, 0]);
  expect(rows("note", false)).toEqual([0, 1]);
  expect(rows("violation", true)).toEqual([0, 1]);
});
