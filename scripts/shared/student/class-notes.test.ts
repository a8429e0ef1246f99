import { expect, it, onTestFinished, vi } from "vitest";
import { reportWith } from "@/lib/classes/testing";
import { identifyFailure } from "@/lib/contract/class-help";
import { sayClassNotes } from "./class-notes";
import { Terminal } from "./terminal";

it("prints the notes on the assignment and on the failure that was shown", async () => {
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const report = reportWith({ "one.a": "cba", "one.b": "2" });
  const notes = [
    { text: "assignment", test: "", fingerprint: "" },
    { text: "test", test: "one.a", fingerprint: "" },
    { text: "this failure", test: "one.a", fingerprint: identifyFailure(report.tests[0]!) },
    { text: "another failure", test: "one.a", fingerprint: identifyFailure(report.tests[1]!) },
    { text: "another test", test: "one.b", fingerprint: "" },
  ].map((note) => ({ ...note, id: note.text }));

  await sayClassNotes(new Terminal("en", false), Promise.resolve(notes), report, "one.a");

  const printed = log.mock.calls.map(([text]) => String(text).trim().split("\n").at(-1));
  expect(printed).toEqual(["assignment", "test", "this failure"]);
});
