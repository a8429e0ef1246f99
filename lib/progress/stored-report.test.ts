import { expect, it } from "vitest";
import { awaitMistakes, describeMissingAwait } from "@/lib/contract/missing-await";
import { readReport } from "./stored-report";

const missingAwaits = awaitMistakes.map((mistake, index) => ({
  at: { file: "queue.ts", line: index + 1, column: 1 },
  mistake,
}));

it.each([undefined, { en: "The queue\nis empty.", zh: "队列\n是空的。" }])(
  "moves the missing awaits of a report of 1.2 out of the message %j",
  (message) => {
    const lines = [...missingAwaits.map(describeMissingAwait), ...(message ? [message] : [])];
    const join = (locale: "en" | "zh") => lines.map((line) => line[locale]).join("\n");
    const failure = { code: "expectation", message: { en: join("en"), zh: join("zh") } };

    const { tests } = readReport(JSON.stringify({ tests: [{ id: "a" }, { id: "b", failure }] }));

    expect(tests).toEqual([
      { id: "a" },
      { id: "b", failure: { code: "expectation", missingAwaits, message } },
    ]);
  },
);
