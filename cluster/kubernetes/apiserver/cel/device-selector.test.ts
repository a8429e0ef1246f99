import { expect, it } from "vitest";
import { meanings, newSlice } from "@/labs/gpus/play/fixtures";
import { devicesIn } from "@/labs/gpus/solution/objects";
import { evaluateSelector } from "./device-selector";

function outcomeOf(evaluate: () => boolean): boolean | string {
  try {
    return evaluate();
  } catch (error) {
    return (error as Error).message;
  }
}

it("gives the selectors of the lab's tests the meaning that those tests assume", () => {
  const devices = [
    newSlice("n1", "gpu-0 large 0, gpu-1 small 1, gpu-2 large, gpu-3"),
    newSlice("n1", "nic-0 large 1", { driver: "nic.example.com" }),
  ].flatMap(devicesIn);
  for (const [source, meaning] of Object.entries(meanings)) {
    for (const device of devices) {
      expect(
        outcomeOf(() => evaluateSelector(source, device)),
        `${source} for ${device.id}`,
      ).toBe(outcomeOf(() => meaning(device)));
    }
  }
});
