import { expect, it } from "vitest";
import { findMissingAwaits } from "./missing-awaits";

const findIn = (body: string) =>
  findMissingAwaits("a.test.ts", `it("a", async () => {\n${body} })`);

it.each([
  ["simulate(async (t) => { await t.sim().run(); });", "simulate"],
  ["expect(load()).resolves.toBe(1);", "resolves"],
  ["expect.soft(load()).rejects.not.toThrow();", "rejects"],
])("names the line of %s", (body, said) => {
  expect(findIn(body)).toEqual([expect.stringMatching(`^a.test.ts:2: .*${said}`)]);
});

it.each([
  "return simulate(run);",
  "await simulate(run);",
  "await expect(load()).resolves.toBe(1);",
  "const checked = expect(load()).rejects.toThrow(); await checked;",
  "expect(stub.resolves).toBe(1); stub.resolves(1);",
])("accepts %s", (body) => {
  expect(findIn(body)).toEqual([]);
});
