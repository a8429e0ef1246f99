import { expect, test } from "vitest";
import { ResponseCache } from "./response-cache";

const page = (bytes: number, keep = true) => ({ bytes, keep });

test("a page is made once, also for those who ask while it is being made", async () => {
  const memory = new ResponseCache<ReturnType<typeof page>>(100);
  let made = 0;
  const make = async () => {
    made += 1;
    return page(10);
  };
  const [one, two] = await Promise.all([memory.get("a", make), memory.get("a", make)]);
  expect(one).toBe(two);
  expect(memory.get("a", make)).toBe(one);
  expect(made).toBe(1);
});

test("a failure, and what may not be kept, is made anew", async () => {
  const memory = new ResponseCache<ReturnType<typeof page>>(100);
  await expect(memory.get("a", () => Promise.reject(new Error("broken")))).rejects.toThrow(
    "broken",
  );
  await memory.get("a", async () => page(10, false));
  const kept = page(20);
  expect(await memory.get("a", async () => kept)).toBe(kept);
  expect(memory.bytes).toBe(20);
});

test("it never holds more than it may; what was used longest ago goes first", async () => {
  const memory = new ResponseCache<ReturnType<typeof page>>(30);
  for (const name of ["a", "b", "c"]) await memory.get(name, async () => page(10));
  void memory.get("a", async () => page(10));
  await memory.get("d", async () => page(10));
  expect(memory.bytes).toBe(30);
  const again: string[] = [];
  for (const name of ["a", "c", "d", "b"]) {
    await memory.get(name, async () => {
      again.push(name);
      return page(10);
    });
  }
  expect(again).toEqual(["b"]);
  await memory.get("huge", async () => page(31));
  expect(memory.bytes).toBeLessThanOrEqual(30);
});
