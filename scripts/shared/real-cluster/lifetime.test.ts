import { expect, it } from "vitest";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { Lifetime } from "./lifetime";

it("tells the real time, and never wakes early", async () => {
  const { clock } = new Lifetime();
  expect(Math.abs(Date.parse(timestamp(clock.now())) - Date.now())).toBeLessThan(60_000);
  for (let round = 0; round < 20; round++) {
    const due = clock.now() + 1.9;
    await clock.sleep(1.9);
    expect(clock.now()).toBeGreaterThanOrEqual(due);
  }
});

it("runs no timer and sends no request after its end", async () => {
  const lifetime = new Lifetime();
  const happened: string[] = [];
  const transport = lifetime.confine(async ({ url }) => {
    happened.push(url);
    return { status: 200, headers: {}, body: "" };
  });
  const send = (url: string) =>
    void transport({ method: "GET", url, headers: {} }).then(() => happened.push("response"));
  lifetime.clock.setTimer(1, () => happened.push("timer"));
  send("/before");
  lifetime.end();
  send("/after");
  await new Lifetime().clock.sleep(5);
  expect(happened).toEqual(["/before"]);
});
