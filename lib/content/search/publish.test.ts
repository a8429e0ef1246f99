import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { publishSearch } from "./publish";

const folder = mkdtempSync(path.join(tmpdir(), "search-"));
afterAll(() => rmSync(folder, { recursive: true }));

const place = { kind: "lesson", path: "/en/learn/etcd", title: "etcd", within: "" } as const;
const publish = (text: string, indexer: string) => {
  const source = { documents: [{ ...place, weight: 1, text }], translations: [] };
  return path.join(folder, publishSearch(folder, source, indexer), "index.json");
};

it("builds an index again only if the texts or the indexer have changed", () => {
  writeFileSync(publish("quorum", "1"), "not rebuilt");
  expect(readFileSync(publish("quorum", "1"), "utf8")).toBe("not rebuilt");
  expect(readFileSync(publish("leader", "1"), "utf8")).toContain("leader");
  expect(readFileSync(publish("quorum", "2"), "utf8")).toContain("quorum");
});
