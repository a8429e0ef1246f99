import type { Locator } from "@playwright/test";
import { pick } from "./walk";

const keys = "Home End ArrowLeft ArrowRight ArrowUp ArrowDown PageUp PageDown c e p".split(" ");

/** Presses a few keys on a trace's lanes, and returns their names. */
export async function stepThrough(lanes: Locator, choice: number): Promise<string> {
  const pressed = [0, 1, 2, 3].map((n) => pick(keys, Math.floor(choice / keys.length ** n) + n));
  for (const key of pressed) await lanes.press(key);
  return pressed.join(" ");
}
