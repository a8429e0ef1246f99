import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createPatch } from "diff";
import { describe, expect, it } from "vitest";
import { mistakeText, applyMutant } from "@/lib/grader/mutant";
import { parseMutant } from "./mutant-patch";
import { parseMutants, readMutants } from "./mutants";

const written = {
  "queue.ts": "one\ntwo\nthree\nfour\nfive\nsix\nseven\neight\nnine\nten\n",
  "heap.ts": "push\npop\n",
};
const head = "killed-by: queue.fifo\nmistake: Items come out --- in any order.\n\n";
const diff = (file: keyof typeof written, after: string) =>
  `diff --git a/solution/${file} b/solution/${file}\n${createPatch(
    file,
    written[file],
    after,
    "",
    "",
    { context: 3 },
  )
    .split("\n")
    .slice(4)
    .join("\n")}`.replace("\n@@", `\n--- a/solution/${file}\n+++ b/solution/${file}\n@@`);
const parse = (text: string, files: Readonly<Record<string, string>> = written) =>
  parseMutant("workqueue", "any-order", text, files);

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

  it("is optional", () => {
    expect(parseMutants("# None yet.\n", written)).toEqual({ mutants: [], spoiled: [] });
  });
});

describe("a mutant's patch", () => {
  it("changes the reference where it says, in as many files as it says", () => {
    const mutant = parse(
      head +
        diff("queue.ts", written["queue.ts"].replace("two", "2").replace("ten", "10")) +
        diff("heap.ts", "pop\n"),
    );
    expect(mutant).toMatchObject({
      name: "any-order",
      killedBy: "queue.fifo",
      mistake: "Items come out --- in any order.",
    });
    expect(applyMutant({ ...written, "given.ts": "as it is" }, mutant)).toEqual({
      "queue.ts": "one\n2\nthree\nfour\nfive\nsix\nseven\neight\nnine\n10\n",
      "heap.ts": "pop\n",
      "given.ts": "as it is",
    });
  });

  it("fits if lines have come or gone above it", () => {
    const text = head + diff("queue.ts", written["queue.ts"].replace("nine", "9"));
    expect(parse(text, { "queue.ts": `zero\n${written["queue.ts"]}` }).files["queue.ts"]).toBe(
      `zero\n${written["queue.ts"].replace("nine", "9")}`,
    );
  });

  it("does not fit if a line around it has changed, and says which hunk and what to do", () => {
    const text =
      head + diff("queue.ts", written["queue.ts"].replace("one", "1").replace("nine", "9"));
    expect(() => parse(text, { "queue.ts": written["queue.ts"].replace("ten", "TEN") })).toThrow(
      /does not apply to solution\/queue\.ts: hunk 2 of 2 \(@@ -6\).*npm run mutant -- workqueue any-order/s,
    );
  });

  it("needs both lines of its head", () => {
    const change = diff("heap.ts", "pop\n");
    expect(() => parse(`mistake: It is wrong.\n\n${change}`)).toThrow(
      'lacks the line "killed-by: …"',
    );
    expect(() => parse(`killed-by: queue.fifo\nmistake:\n\n${change}`)).toThrow(
      'lacks the line "mistake: …"',
    );
    expect(() => parse(change.replace("-push", "-push\n killed-by: x"))).toThrow(
      'lacks the line "killed-by: …"',
    );
  });

  it("may describe its mistake in Chinese, and falls back to English", () => {
    const described = (line: string) =>
      mistakeText(parse(`killed-by: a\nmistake: Wrong.\n${line}\n${diff("heap.ts", "pop\n")}`));
    expect(described("mistake-zh: 顺序错了。\n")).toEqual({ en: "Wrong.", zh: "顺序错了。" });
    expect(described("mistake-zh:\n")).toEqual({ en: "Wrong.", zh: "Wrong." });
    expect(described("")).toEqual({ en: "Wrong.", zh: "Wrong." });
  });

  it("has to change something", () => {
    expect(() => parse(head)).toThrow("changes nothing");
    expect(() => parse(`${head}--- a/solution/heap.ts\n+++ b/solution/heap.ts\n`)).toThrow(
      "changes nothing in solution/heap.ts",
    );
  });

  it("changes files that the student writes, and makes no new ones", () => {
    const change = diff("heap.ts", "pop\n");
    expect(() => parse(head + change, { "queue.ts": "" })).toThrow(
      /solution\/heap\.ts, which is not a file that students edit\. Editable files: queue\.ts/,
    );
    expect(() => parse(head + change.replaceAll("solution/heap.ts", "starter/heap.ts"))).toThrow(
      "A mutant modifies files in solution/",
    );
    expect(() =>
      parse(head + change.replaceAll("/solution/heap.ts", "/labs/workqueue/solution/heap.ts")),
    ).toThrow("relative to the lab's folder");
    expect(() => parse(head + change.replace("--- a/solution/heap.ts", "--- /dev/null"))).toThrow(
      'patches "/dev/null" to "b/solution/heap.ts"',
    );
    expect(() => parse(head + change + change)).toThrow("lists solution/heap.ts twice");
  });

  it("may not have lines that its hunks do not count", () => {
    const change = diff("heap.ts", "pop\n");
    expect(() => parse(`${head}${change}+peek\n`)).toThrow("cannot be read");
    expect(() => parse(head + change.replace("-push", "-push\n-peek"))).toThrow("cannot be read");
  });

  it("that is spoiled does not keep others from being read", () => {
    const folder = mkdtempSync(path.join(tmpdir(), "mutants-"));
    try {
      mkdirSync(path.join(folder, "mutants"));
      writeFileSync(path.join(folder, "mutants", "good.patch"), head + diff("heap.ts", "pop\n"));
      writeFileSync(path.join(folder, "mutants", "headless.patch"), diff("heap.ts", "pop\n"));
      writeFileSync(path.join(folder, "mutants", "whole.ts"), "export {};\n");
      writeFileSync(
        path.join(folder, "mutants", "wide.patch"),
        `\ufeff${head}${diff("heap.ts", "pop\n")}`,
        "utf16le",
      );
      writeFileSync(path.join(folder, "mutants", "twice.patch"), head + diff("heap.ts", "pop\n"));
      writeFileSync(path.join(folder, "mutants.yaml"), entry("twice", "two"));
      const { mutants, spoiled } = readMutants(folder, written);
      expect(mutants.map(({ name }) => name)).toEqual(["twice", "good"]);
      expect(spoiled).toEqual([
        { name: "headless", problem: expect.stringContaining("killed-by") },
        { name: "twice", problem: expect.stringContaining("Delete one") },
        { name: "whole.ts", problem: expect.stringContaining("is not a .patch file") },
        { name: "wide", problem: expect.stringContaining("wide.patch:1 is not plain UTF-8") },
      ]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
