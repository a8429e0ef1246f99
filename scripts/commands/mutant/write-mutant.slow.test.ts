import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readMutants } from "@/lib/lab-folder/mutants";
import { writeMutantFromCopy } from "./from-copy";
import { MutantRefused } from "./mutant-file";
import { writeMutant } from "./write-mutant";

const reference = "one\ntwo\nthree\nfour\nfive\n";
const words = { killedBy: "queue.fifo", mistake: "Two is missing.", mistakeZh: "少了 two。" };
let top = "";
let folder = "";
const git = (...args: string[]) => execFileSync("git", args, { cwd: folder, encoding: "utf8" });
const read = (file: string) => readFileSync(path.join(folder, file), "utf8");
const write = (file: string, text: string) => {
  writeFileSync(path.join(folder, file), text);
};
const status = () => git("status", "--porcelain", "--untracked-files=all");

beforeEach(() => {
  top = mkdtempSync(path.join(tmpdir(), "lab-"));
  folder = path.join(top, "labs", "toy");
  mkdirSync(path.join(folder, "solution"), { recursive: true });
  write(
    "lab.ts",
    'export default { stages: { queue: 5 }, files: [{ path: "queue.ts" }, { path: "heap.ts" }, { path: "given.ts", readonly: true }] };\n',
  );
  write("package.json", '{ "type": "module" }\n');
  write("solution/queue.ts", reference);
  write("solution/heap.ts", "push\n");
  write("solution/given.ts", "given\n");
  git("init", "-q");
  commit();
});
afterEach(() => {
  rmSync(top, { recursive: true });
});

function commit(): void {
  git("add", "-A");
  git(
    "-c",
    "user.name=t",
    "-c",
    "user.email=t@example.org",
    "-c",
    "commit.gpgsign=false",
    "commit",
    "-q",
    "-m",
    "x",
  );
}

describe("npm run mutant", () => {
  it("points to --from without a repository, and then takes the mistake from a copy", async () => {
    rmSync(path.join(folder, ".git"), { recursive: true });
    await expect(writeMutant(folder, "no-two", words)).rejects.toThrow("add --from");

    const copy = path.join(top, "wrong");
    cpSync(path.join(folder, "solution"), copy, { recursive: true });
    await expect(writeMutantFromCopy(folder, "no-two", copy, words)).rejects.toThrow(
      "has no edited copy of queue.ts or heap.ts",
    );
    const wrong = reference.replace("two\n", "");
    writeFileSync(path.join(copy, "queue.ts"), wrong);
    await writeMutantFromCopy(folder, "no-two", copy, words);
    const solution = { "queue.ts": read("solution/queue.ts") };
    expect(solution["queue.ts"]).toBe(reference);
    expect(readMutants(folder, solution).mutants).toEqual([
      { name: "no-two", ...words, files: { "queue.ts": wrong } },
    ]);
  });

  it("adds an entry with what is changed, and puts the solution back", async () => {
    write("mutants.yaml", "# Our mistakes.");
    write("solution/queue.ts", reference.replace("two\n", ""));
    write("solution/heap.ts", "pop\n");

    const text = await writeMutant(folder, "no-two", words);

    expect(read("mutants.yaml")).toBe(`# Our mistakes.\n\n${text}`);
    expect(status()).toBe("?? mutants.yaml\n");
    expect(readMutants(folder, { "queue.ts": reference, "heap.ts": "push\n" }).mutants).toEqual([
      {
        name: "no-two",
        ...words,
        files: { "queue.ts": reference.replace("two\n", ""), "heap.ts": "pop\n" },
      },
    ]);
  });

  it("updates an entry after the reference has changed, and keeps its texts and the other entries", async () => {
    for (const name of ["one", "two", "five"]) {
      write("solution/queue.ts", reference.replace(name, "none"));
      await writeMutant(folder, `no-${name}`, words);
    }
    const before = read("mutants.yaml").replace("no-five", "# A comment.\nno-five");
    write("mutants.yaml", before);
    write("solution/queue.ts", reference.replace("two", "deux"));
    commit();

    write("solution/queue.ts", reference.replace("two", "none"));
    await writeMutant(folder, "no-two");

    expect(read("mutants.yaml")).toBe(before.replace("from: two", "from: deux"));
    expect(read("solution/queue.ts")).toBe(reference.replace("two", "deux"));
  });

  const refused: readonly [string, RegExp, () => void, typeof words | undefined][] = [
    ["there is no mistake", /introduce the mistake first/, () => {}, words],
    [
      "a file is new",
      /new\.ts is new/,
      () => {
        write("solution/new.ts", "");
        write("solution/queue.ts", "");
      },
      words,
    ],
    [
      "a file is gone",
      /heap\.ts was added, deleted/,
      () => {
        rmSync(path.join(folder, "solution/heap.ts"));
      },
      words,
    ],
    [
      "a given file is changed",
      /given\.ts, but a mutant changes only the text of the files that students edit/,
      () => {
        write("solution/given.ts", "");
      },
      words,
    ],
    [
      "a part of it is staged",
      /is partially staged/,
      () => {
        write("solution/queue.ts", "staged\n");
        git("add", "-A");
        write("solution/queue.ts", "not staged\n");
      },
      words,
    ],
    [
      "a new one lacks words",
      /To create it, also pass the id of the test/,
      () => {
        write("solution/queue.ts", "");
      },
      undefined,
    ],
    [
      "a word is empty",
      /no-two\.killed-by: must be the id of the test/,
      () => {
        write("solution/queue.ts", "");
      },
      { ...words, killedBy: "" },
    ],
    [
      "mutants.yaml is not valid YAML",
      /mutants\.yaml is not valid YAML/,
      () => {
        write("mutants.yaml", "other: [");
        write("solution/queue.ts", "");
      },
      words,
    ],
    [
      "there is one of that name",
      /The mutant no-two already exists/,
      () => {
        write("mutants.yaml", "no-two: {}\n");
        write("solution/queue.ts", "");
      },
      words,
    ],
    [
      "the entry that is there is nowhere else",
      /Run git add on it first/,
      () => {
        write("mutants.yaml", "no-two: {}\n");
        write("solution/queue.ts", "");
      },
      undefined,
    ],
  ];
  it.each(refused)("refuses, and touches nothing, if %s", async (_, message, prepare, given) => {
    prepare();
    const before = [status(), git("diff"), git("diff", "--cached")];
    const error: unknown = await writeMutant(folder, "no-two", given).catch(
      (caught: unknown) => caught,
    );
    expect(error).toBeInstanceOf(MutantRefused);
    expect((error as Error).message).toMatch(message);
    expect([status(), git("diff"), git("diff", "--cached")]).toEqual(before);
  });
});
