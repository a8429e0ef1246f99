import { expect, it } from "vitest";
import { informerPart, workqueuePart } from "@/cluster/finale/components/outline";
import { packPartialSolution } from "../store/partial-solution-files";
import { findGap } from "./authorship";

const files = { "queue.ts": "", "rate_limiters.ts": "" };
const all = Object.keys(files);

it.each([
  [all, "mix", false, undefined],
  [["queue.ts"], "mix", false, "incomplete"],
  [all, "mix", true, "edited"],
  [all, "draft", true, "draftEdited"],
] as const)("explains the files %j of a %s (edited: %s) with %s", (own, origin, isEdited, gap) => {
  const running = {
    own: { workqueue: [] },
    files: { workqueue: packPartialSolution({ own, files }) },
    origins: { workqueue: origin },
    unavailable: [],
  };
  expect(findGap(workqueuePart, "workqueue", running, isEdited)).toBe(gap);
  expect(findGap(informerPart, "informer", running, isEdited)).toBe("unavailable");
});
