import { expect, it } from "vitest";
import type { Report, SourceFiles } from "@/lib/contract/report";
import {
  queueUnwritten,
  stagedLab,
  stagedReport,
  storeUnwritten,
  stub,
  write,
} from "../testing/staged-lab";
import { listFailures, markBegunStages } from "./failures";

type Submitted = [files: SourceFiles, report: Report];

/** The failures of the last attempt in stages that are begun, as "stage test". */
function listBegun(...submitted: Submitted[]) {
  const attempts = submitted.map(([files, report]) => ({
    lab: "queue",
    failures: listFailures(report, stagedLab, files),
  }));
  const { failures } = markBegunStages(attempts).at(-1)!;
  return failures.filter(({ isBegun }) => isBegun).map(({ stage, test }) => `${stage} ${test}`);
}

const firstStageDone = (code: string): Submitted => [
  write(code),
  stagedReport({ "dedup.a": "twice", ...storeUnwritten }),
];

function stopped(files: SourceFiles, stop: Report["stop"]): Submitted {
  const report = stagedReport({ "add.a": "" });
  const tests = report.tests.map((test) => ({ ...test, status: "not-run" as const }));
  return [files, { ...report, tests, stop }];
}
const syntaxError = (code: string) => stopped(write(code), { code: "compile-error" });

it.each<[string, Submitted[], string[]]>([
  ["the starter", [[write(), stagedReport({ ...queueUnwritten, ...storeUnwritten })]], []],
  [
    "a mistake in a later file, and not the stage that builds on it",
    [
      [
        write(undefined, "put()"),
        stagedReport({ ...queueUnwritten, "store.a": "0", "index.a": "0" }),
      ],
    ],
    ["store store.a"],
  ],
  [
    "written code that needs an earlier stage",
    [[write(undefined, "add()"), stagedReport({ ...queueUnwritten, "store.a": stub("add") })]],
    ["store store.a"],
  ],
  ["a stage that has just been finished", [firstStageDone("add()")], []],
  ["the same code with a comment", [firstStageDone("add()"), firstStageDone("add() // 2")], []],
  ["a change since", [firstStageDone("add()"), firstStageDone("add(1)")], ["dedup dedup.a"]],
  [
    "a change in another file",
    [firstStageDone("add()"), [write("add()", "put()"), stagedReport({ "dedup.a": "twice" })]],
    [],
  ],
  [
    "syntax errors in the first stage",
    [syntaxError("add("), syntaxError("add((")],
    ["add stop:compile-error"],
  ],
  [
    "a syntax error after the first stage",
    [firstStageDone("add()"), syntaxError("add((")],
    ["add stop:compile-error", "dedup stop:compile-error"],
  ],
  [
    "an endless loop",
    [stopped(write("for (;;);"), { code: "too-slow", test: "add.a" })],
    ["add add.a"],
  ],
])("finds the begun stages for %s", (_name, submitted, expected) => {
  expect(listBegun(...submitted)).toEqual(expected);
});

it("puts a failure from before a split into the stage that has its test today", () => {
  const report = stagedReport({ "store.a": "0" });
  const tests = report.tests.map((test) => ({
    ...test,
    group: test.group.replace("store", "index"),
  }));
  expect(listBegun([write("add()", "put()"), { ...report, tests }])).toEqual(["store store.a"]);
});
