import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { recover } from "./figure";

it.each(["fixed", "exponential", "jittered"] as const)(
  "measures what the lesson's table says about %s retries",
  (retry) => {
    const { peak, rejected, recoveredAt } = recover({
      incident: "restart",
      retry,
      bookmarks: "on",
    });
    for (const locale of ["en", "zh"]) {
      const lesson = readFileSync(
        new URL(`../../content/operations/large-clusters/${locale}.mdx`, import.meta.url),
        "utf8",
      );
      expect(lesson.replaceAll(",", "")).toContain(`| ${peak} | ${rejected} | ${recoveredAt} s |`);
    }
  },
);

it("needs no list after a network outage, unless bookmarks are off", () => {
  expect(recover({ incident: "network", retry: "jittered", bookmarks: "on" }).lists).toBe(0);
  expect(recover({ incident: "network", retry: "jittered", bookmarks: "off" }).lists).toBe(5_000);
});
