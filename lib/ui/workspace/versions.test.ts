import { describe, expect, it } from "vitest";
import { betterVersion, differingLines, versionsOf } from "./versions";

const files = (text: string) => ({ "queue.ts": text });

describe("the version that is offered first", () => {
  const conflict = (here: string, there: string, newer: "here" | "there") => ({
    here: files(here),
    there: files(there),
    hereSavedAt: newer === "here" ? 2 : 1,
    thereSavedAt: newer === "here" ? 1 : 2,
    thereBrowser: "",
  });

  it.each([
    [
      "the newer one where both have something of their own",
      conflict("a\nb", "a\nc", "there"),
      "there",
    ],
    [
      "the newer one where both have something of their own",
      conflict("a\nb", "a\nc", "here"),
      "here",
    ],
    [
      "never one that only lacks what the other has, though it is newer",
      conflict("a", "a\nb\nc", "here"),
      "there",
    ],
    [
      "never one that only lacks what the other has, though it is newer",
      conflict("a\nb\nc", "a", "there"),
      "here",
    ],
  ] as const)("is %s", (_rule, versions, offered) => {
    expect(betterVersion(versions)).toBe(offered);
  });
});

it("counts a changed line once, wherever it stands", () => {
  expect(differingLines(files("a\nb\nc"), files("c\na\nB"))).toBe(1);
  expect(differingLines(files("a"), files("a\nb\n\nb"))).toBe(2);
  expect(differingLines(files("a\nb"), files("b\na"))).toBe(1);
});

it("tells versions that somebody may remember from steps on the way, and leaves out the text of now", () => {
  const copy = (text: string, savedAt: number, why: "edit" | "reset" = "edit") => ({
    files: files(text),
    why,
    savedAt,
  });
  const copies = [
    copy("now", 900_000),
    copy("d", 899_000),
    copy("c", 898_000, "reset"),
    copy("b", 600_000),
    copy("a", 599_000),
  ];
  const versions = versionsOf(copies, (text) => text["queue.ts"] === "now", 1_000_000);
  expect(versions.map((version) => [version.files["queue.ts"], version.step])).toEqual([
    ["d", true],
    ["c", false],
    ["b", false],
    ["a", true],
  ]);
});
