import { expect, it } from "vitest";
import { findFiles, tabPaths } from "./file-list";

it("finds files by a part of the name, or else by its letters in order", () => {
  const paths = ["sync_pod.ts", "pod_sources.ts", "pleg.ts"];
  expect(findFiles(paths, "Pod")).toEqual(["sync_pod.ts", "pod_sources.ts"]);
  expect(findFiles(paths, "spod")).toEqual(["sync_pod.ts"]);
  expect(findFiles(paths, "x")).toEqual([]);
});

it("has tabs for all of a few own files, and otherwise for the five most recent", () => {
  const files = (own: number) => [..."abcdefg"].map((path, at) => ({ path, readonly: at >= own }));
  expect(tabPaths(files(4), ["g", "f"]).join("")).toBe("abcdg");
  expect(tabPaths(files(7), [..."gcadfe"]).join("")).toBe("acdfg");
});
