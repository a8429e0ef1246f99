import { expect, it } from "vitest";
import { fingerprint, fnv1a } from "./fingerprint";
import { digestText } from "./text-digest";

it("hashes that are stored keep their values", () => {
  expect(digestText("队列", ["a.png"])).toBe("iOdax60C6arLXG1XJ8kSuySFW6E2_C8SzANWUyAjgc0");
  // FNV-1a's published test vector.
  expect(fnv1a("foobar")).toBe(0xbf9cf968 | 0);
  expect(fingerprint("foobar")).toBe((0xbf9cf968).toString(36));
});
