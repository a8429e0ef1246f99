import { expect, it } from "vitest";
import { structuredConsole } from "./log";

function logged(...parts: unknown[]): string {
  let lines = "";
  structuredConsole("info", { write: (line) => void (lines += line) }).error(...parts);
  return lines;
}

it("writes time, level, request id and error as one JSON line", () => {
  expect(
    JSON.parse(logged("request failed", { requestId: "abc" }, new TypeError("no"))),
  ).toMatchObject({
    time: expect.stringMatching(/^\d{4}-.*Z$/),
    level: "error",
    msg: "request failed",
    requestId: "abc",
    error: { name: "TypeError", message: "no" },
  });
});

it("keeps personal data and credentials out", () => {
  const query = Object.assign(new Error('{ name: "lovelace" }\nValue too long'), {
    name: "PrismaClientValidationError",
  });
  const line = logged(
    "for lovelace@example.org at smtp://me:lovelace@mail",
    { profile: { name: "lovelace" } },
    query,
  );
  expect(line).toContain("Value too long");
  expect(line).not.toContain("lovelace");
});

it("says nothing when a visitor disconnects", () => {
  expect(logged("request failed", new Error("aborted"))).toBe("");
});

it("leaves Next's timing of its configuration out of a start", () => {
  expect(logged("✓ Running next.config took 6ms")).toBe("");
});
