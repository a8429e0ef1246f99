import { expect, it } from "vitest";
import { LabError, TooSlowError } from "./lab-error";
import { publishAll } from "./publish-all";

it("measures a lab again alone, if it was too slow beside others", async () => {
  let running = 0;
  const publish = async (id: string) => {
    const isAlone = ++running === 1;
    await new Promise(setImmediate);
    running--;
    if (id !== "quick" && !isAlone) throw new TooSlowError(id);
    return id;
  };
  expect(await publishAll(["quick", "a", "b"], publish, 3)).toEqual(["quick", "a", "b"]);
});

it.each([
  [new TooSlowError("slow"), ["a", "b"], 2],
  [new TooSlowError("slow"), ["a"], 1],
  [new LabError("wrong"), ["a", "b"], 1],
])("refuses a lab that is at fault itself: %s in %j", async (error, ids, expected) => {
  let attempts = 0;
  const publish = async (id: string) => {
    if (id !== "a") return;
    attempts++;
    throw error;
  };
  await expect(publishAll(ids, publish, 2)).rejects.toBe(error);
  expect(attempts).toBe(expected);
});
