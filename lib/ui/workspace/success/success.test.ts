import { describe, expect, it } from "vitest";
import type { Goal } from "@/lib/contract/goal";
import type { Grade } from "../editor-stages";
import { findSubmitAdvice, type SubmitFacts } from "./submit-advice";
import { findSuccess, type Results } from "./success";

describe("the card's news", () => {
  const goal = { stages: ["a", "b"] } as unknown as Goal;
  const gradeOf = (result: string, ...passing: string[]) =>
    ({ verdict: { result }, passing }) as unknown as Grade;
  const finished = { id: "a", next: "b" };

  function findKind(shown: Partial<Results["shown"]>, stages: Partial<Results["stages"]> = {}) {
    return findSuccess({
      stageCount: 2,
      isFresh: true,
      shown: shown && { verdict: "failed", finished: undefined, onServer: false, ...shown },
      stages: { grade: undefined, rejected: [], toSubmit: undefined, ...stages },
    })?.kind;
  }

  it("is the pass of the lab, also if that is verified or still to be submitted", () => {
    const grade = gradeOf("verified", "a", "b");
    expect(findKind({ verdict: "passed" }, { toSubmit: { goal, stages: goal.stages } })).toBe(
      "lab",
    );
    expect(findKind({ verdict: "passed", onServer: true }, { grade })).toBe("lab");
  });

  it("is only the grade if the lab has gained a stage since", () => {
    const grade = gradeOf("verified", "a");
    expect(findKind({ verdict: "passed", onServer: true }, { grade })).toBe("grade");
  });

  it("is nothing that the server has rejected", () => {
    expect(findKind({ finished })).toBe("stage");
    expect(findKind({ finished }, { rejected: ["a"] })).toBeUndefined();
    expect(findKind({ onServer: true }, { grade: gradeOf("failed") })).toBeUndefined();
  });

  it("does not come before a failure in an assigned stage", () => {
    const toSubmit = { goal, stages: ["a"] };
    expect(findKind({}, { toSubmit })).toBeUndefined();
    expect(findKind(undefined, { toSubmit })).toBe("unsubmitted");
  });
});

it.each<[Partial<SubmitFacts>, string | undefined]>([
  [{}, "optional"],
  [{ mayBeAssigned: true, earnsPoints: true }, "needed"],
  [{ mayBeAssigned: true }, undefined],
  [{ hasChosenToSubmit: true }, undefined],
  [{ isGraded: false }, undefined],
])("the advice about submitting with %o is %s", (facts, advice) => {
  const usual = {
    isGraded: true,
    earnsPoints: false,
    mayBeAssigned: false,
    hasChosenToSubmit: false,
  };
  expect(findSubmitAdvice({ ...usual, ...facts })).toBe(advice);
});
