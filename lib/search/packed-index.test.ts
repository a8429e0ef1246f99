import MiniSearch, { type AsPlainObject } from "minisearch";
import { expect, it } from "vitest";
import { packIndex, unpackIndex } from "./packed-index";

it("restores every term's documents and frequencies after a download", () => {
  const index = new MiniSearch({ fields: ["title", "text"] });
  index.addAll(
    Array.from({ length: 12 }, (_, id) => ({
      id,
      title: id % 5 === 0 ? "pod" : "node",
      text: "pod ".repeat(id % 3),
    })),
  );
  const downloaded = JSON.parse(JSON.stringify(packIndex(index.toJSON())));
  const byTerm = ({ index: terms, ...rest }: AsPlainObject) => ({
    ...rest,
    terms: Object.fromEntries(terms),
  });
  expect(byTerm(unpackIndex(downloaded))).toEqual(byTerm(index.toJSON()));
});
