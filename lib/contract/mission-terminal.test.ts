import { expect, it } from "vitest";
import type { Mission } from "./mission";
import { terminalObstacle } from "./mission-terminal";

const plain = { kind: "mission", goals: [], rules: [], events: [], causes: [] };

it.each([
  [
    { goals: [{ check: 'found("cm", "output") && get("x", "file(").spec.?output.file' }] },
    undefined,
  ],
  [{ rules: [{ check: 'get("cm", "a").data.all(file, file != "")' }] }, undefined],
  [{ examOnly: true }, "exam"],
  [{ kind: "try-it" }, "try-it"],
  [{ causes: [{ bug: "workqueue/never-processed", events: [] }] }, "source"],
  [{ goals: [{ ran: "kubectl logs" }] }, "output"],
  [{ rules: [{ check: '!output.contains("secret")' }] }, "output"],
  [{ causes: [{ events: [{ when: "size(output) > 0" }] }] }, "output"],
  [{ review: { checks: [{ check: 'file("a.yaml") != ""' }] } }, "files"],
])("finds in %j the obstacle %s", (fields, obstacle) => {
  expect(terminalObstacle({ ...plain, ...fields } as unknown as Mission)).toBe(obstacle);
});
