import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { workbook } from "@/tests/helpers/workbook";
import { readRoster } from "./reader-process";

const small = Buffer.from("Lovelace,Ada");
/** Its two million empty lines take far more than the limits below. */
const costly = Buffer.from(`name\nAda${"\n".repeat(1_999_000)}`);

it("reads a workbook with the instructor's choices, while this process keeps running", async () => {
  const file = workbook([{ rows: [["Notes"]] }, { rows: [["Ada"]], state: "hidden" }]);
  const reading = readRoster("a", file, { sheets: [1] });
  expect(await Promise.race([reading, setImmediate("free")])).toBe("free");
  expect(await reading).toMatchObject({ rows: [{ name: "Ada" }] });
});

it("passes on why a file was refused", () =>
  expect(readRoster("a", Buffer.from("PK\x03\x04"), {})).rejects.toMatchObject({
    code: "roster-unreadable",
    status: 422,
    details: { reason: expect.stringContaining("zip") },
  }));

it.each([
  ["time", { timeoutMs: 1, heapMb: 400 }],
  ["memory", { timeoutMs: 600_000, heapMb: 24 }],
])("refuses a file that takes too much %s", (_what, limits) =>
  expect(readRoster("a", costly, {}, limits)).rejects.toMatchObject({ code: "roster-too-complex" }),
);

it("refuses a user who has too many files waiting, but not the others", async () => {
  const users = ["a", "a", "a", "a", "a", "a", "b"];
  const outcomes = await Promise.all(
    users.map((user) =>
      readRoster(user, small, {}).then(
        () => 200,
        (problem: { status: number }) => problem.status,
      ),
    ),
  );
  expect(outcomes.slice(-2)).toEqual([429, 200]);
});
