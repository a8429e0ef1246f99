import { expect, it } from "vitest";
import { ConsoleLog } from "./console-log";

const origin = (time: number) => ({ time, process: "etcd-1", at: undefined });

it("gives each line to the first stop at or after its time", () => {
  const log = new ConsoleLog();
  for (const time of [1, 2, 3]) log.add(`at ${time}`, origin(time));
  const take = (until: number) => log.take(until)?.lines.map(({ text }) => text);
  expect([0, 2, 2, 9].map(take)).toEqual([undefined, ["at 1", "at 2"], undefined, ["at 3"]]);
});

it("keeps the latest lines of a flood, and counts the others", () => {
  const log = new ConsoleLog();
  for (let line = 1; line <= 50_000; line++) log.add(String(line), origin(0));
  const { lines, omitted } = log.take(0)!;
  expect(lines.at(-1)?.text).toBe("50000");
  expect([lines.length, omitted]).toEqual([50, 49_950]);
});
