import { expect, test } from "vitest";
import { listParts, type Options } from "./parts";

const namesOf = (options: Options) => listParts(options).map(({ name }) => name);

test("npm test builds no site, and npm run validate adds types, lint, the build and a browser", () => {
  const basic = namesOf({ basic: true });
  const added = namesOf({}).filter((name) => !basic.includes(name));
  expect(added).toEqual(["lint", "types", "build", "journey"]);
});

test.each([1, 2, 3])("%i shards together have each slow part of a whole run", (count) => {
  const quick = namesOf({});
  const slow = namesOf({ basic: true, all: true }).filter((name) => !quick.includes(name));
  const shards = Array.from({ length: count }, (_, at) => ({ index: at + 1, count }));

  for (const name of slow) {
    const commands = shards
      .flatMap((shard) => listParts({ basic: true, shard }))
      .filter((part) => part.name === name)
      .map(({ args }) => args.find((word) => word.startsWith("--shard")));
    const isDivided = ["all-unit", "all-journeys"].includes(name);
    const expected = shards.map(({ index }) => `--shard=${index}/${count}`);
    expect(commands, name).toEqual(isDivided ? expected : [undefined]);
  }
  expect(slow).toHaveLength(6);
});

test.each([
  [1, ["content", "missions"], ["replays", "all-missions"]],
  [2, ["labs"], ["all-labs"]],
])("shard %i leaves out only the quick checks that its slow ones repeat", (index, quick, slow) => {
  const names = namesOf({ shard: { index, count: 2 } });
  expect(namesOf({}).filter((name) => !names.includes(name))).toEqual(quick);
  expect(names).toEqual(expect.arrayContaining(slow));
});
