import { simulate } from "@reconcile/vitest";
import { expect, it } from "vitest";
import { play } from "./bank";

const rent = { id: "rent", amount: 830 };
const tip = { id: "tip", amount: 7 };

it("Other deposits", () =>
  simulate(async (t) => {
    expect(await play(t.sim(), rent, tip, "crash", rent)).toEqual([830, 837, 837]);
  }));
