import { expect, it } from "vitest";
import { isWeekDone, type OpenWork } from "./classwork";
import { type CodeFacts, listUnsubmittedStages } from "./unsubmitted";

const draftOf = (fingerprint: string, ...unwritten: string[]) => ({ fingerprint, unwritten });
const runOf = (fingerprint: string, passing = ["a"], before = ["a"]) => ({
  fingerprint,
  passing,
  before,
});

// The student has submitted the code "old", which fails a hidden test.
it.each<[string, Partial<CodeFacts>, string[]]>([
  ["has fixed it, and run that", { draft: draftOf("new"), lastRun: runOf("new") }, ["a"]],
  ["has run it again", { draft: draftOf("old"), lastRun: runOf("old") }, []],
  ["has only edited it", { draft: draftOf("new"), lastRun: runOf("old") }, []],
  ["has edited it after an earlier run", { draft: draftOf("old"), lastRun: runOf("earlier") }, []],
  ["has broken the stage", { draft: draftOf("new"), lastRun: runOf("new", []) }, []],
  ["has reset the file", { draft: draftOf("starter", "a"), lastRun: runOf("new") }, []],
  [
    "has a solution without the stubs",
    { draft: draftOf("new", "a"), lastRun: runOf("new") },
    ["a"],
  ],
  ["has fixed it on another device", { draft: draftOf("new") }, ["a"]],
  [
    "has passed elsewhere since this run",
    { draft: draftOf("new"), lastRun: runOf("old", [], []) },
    ["a"],
  ],
  ["has no run, as after an upgrade", { draft: draftOf("old") }, []],
  ["has no run, and is typing", { draft: draftOf("old"), edited: draftOf("new") }, []],
  ["has no draft", {}, []],
])("lists the unsubmitted stages of a student who %s", (_, facts, expected) => {
  expect(listUnsubmittedStages({ done: ["a"], submitted: ["old"], ...facts })).toEqual(expected);
});

const dayMs = 24 * 60 * 60_000;

it.each<[string, number, Partial<OpenWork>, boolean]>([
  ["is due a week later", 2, { dueAt: 9 * dayMs }, true],
  ["is due on the same day", 2, { dueAt: 2 * dayMs }, false],
  ["is due soon, and the finished work was late", -4, { dueAt: 3 * dayMs }, false],
  ["is closed", 2, { dueAt: -dayMs, isDue: false }, true],
  ["has no date", 2, {}, true],
])("tells whether the week is done if other work %s", (_, finishedDay, other, expected) => {
  const work = [{ isDue: true, ...other } as OpenWork];
  expect(isWeekDone({ work, locked: [], labs: {} }, finishedDay * dayMs, 0)).toBe(expected);
});
