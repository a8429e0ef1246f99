import { describe, expect, it } from "vitest";
import { applyMutant, mistakeText } from "@/lib/grader/mutant";
import { parseMutants } from "./mutants";

const written = {
  "queue.ts": "one\ntwo\nthree\nfour\nfive\nsix\nseven\neight\nnine\nten\n",
  "heap.ts": "push\npop\n",
};

const entry = (name: string, from: string, file = "queue.ts") =>
  `${name}:\n  killed-by: queue.fifo\n  mistake: Wrong.\n  changes:\n    - file: ${file}\n      from: ${from}\n      to: 2.0\n`;

describe("an entry of mutants.yaml", () => {
  it("replaces its `from`, as it was typed, whatever changes around it", () => {
    const reworded = { "queue.ts": "// another comment\ntwo\n" };
    expect(parseMutants(entry("no-two", "two"), reworded)).toEqual({
      mutants: [
        {
          name: "no-two",
          killedBy: "queue.fifo",
          mistake: "Wrong.",
          files: { "queue.ts": "// another comment\n2.0\n" },
        },
      ],
      spoiled: [],
    });
  });

  it.each([
    [entry("bad", "zero"), /^mutants\.yaml:12: bad: .*solution\/queue\.ts, but occurs 0 times/],
    [entry("bad", "ve"), /^mutants\.yaml:12: bad: .*occurs 2 times/],
    [entry("bad", "two", "given.ts"), /^mutants\.yaml:12: bad: given\.ts is not among/],
    [entry("bad", "two").replace("2.0", "two"), /^mutants\.yaml:11: bad: it changes nothing/],
    [entry("Bad", "two"), /^mutants\.yaml:8: Bad: a name may have only/],
  ])("is named with its line if it does not fit, and spoils no other: %#", (bad, problem) => {
    const { mutants, spoiled } = parseMutants(entry("good", "two") + bad, written);
    expect(mutants.map(({ name }) => name)).toEqual(["good"]);
    expect(spoiled).toMatchObject([{ problem: expect.stringMatching(problem) }]);
  });

  it("is named with its line if a field is misspelled", () => {
    const text = entry("good", "two") + entry("bad", "two").replace("mistake", "mistke");
    expect(parseMutants(text, written).spoiled).toContainEqual({
      name: "bad",
      problem: expect.stringMatching(/^mutants\.yaml:10: bad: .*mistke/),
    });
  });

  it("changes only the files that it names", () => {
    const { mutants } = parseMutants(entry("no-pop", "pop", "heap.ts"), written);
    expect(applyMutant(written, mutants[0]!)).toEqual({ ...written, "heap.ts": "push\n2.0\n" });
  });

  it.each([
    ["{ en: Wrong., zh: 顺序错了。 }", "顺序错了。"],
    ["Wrong.", "Wrong."],
  ])("describes its mistake in Chinese, or else in English: %s", (mistake, zh) => {
    const { mutants } = parseMutants(entry("a", "two").replace("Wrong.", mistake), written);
    expect(mistakeText(mutants[0]!)).toEqual({ en: "Wrong.", zh });
  });

  it("is optional", () => {
    expect(parseMutants("# None yet.\n", written)).toEqual({ mutants: [], spoiled: [] });
  });
});
