import { simulate } from "@reconcile/vitest";
import { expect, it } from "vitest";
import { play } from "./bank";

const first = { id: "a", amount: 50 };
const second = { id: "b", amount: 20 };

it("Deposits add up", () =>
  simulate(async (t) => {
    expect(await play(t.sim(), first, second)).toEqual([50, 70]);
  }));

it("A crash loses nothing", () =>
  simulate(async (t) => {
    expect(await play(t.sim(), first, "crash", second)).toEqual([50, 70]);
  }));

it("A retry counts once", () =>
  simulate(async (t) => {
    expect(await play(t.sim(), first, first, "crash", first)).toEqual([50, 50, 50]);
  }));
