import { expect, it } from "vitest";
import { listUnderlyingStages } from "./stage-dependencies";

const lab = {
  groups: ["chain", "plugin", "dispatch", "backoff", "retry"].map((id) => ({ id })),
  files: [
    { path: "chain.ts", stage: "chain", lastStage: "dispatch" },
    { path: "plugin.ts", stage: "plugin" },
    { path: "backoff.ts", stage: "backoff" },
    { path: "timer.ts", readonly: true },
    { path: "retry.ts", stage: "retry" },
  ],
  starter: {
    "timer.ts": 'import { Backoff } from "./backoff.js";\nimport { retry } from "./retry";',
    "retry.ts": 'import type { Plugin } from "./plugin";\nimport {\n  Timer,\n} from "./timer";',
  },
};

it.each([
  ["the earlier stages of its file, and not another file between them", "dispatch", ["chain"]],
  ["the files that it imports, also indirectly, but not for their types", "retry", ["backoff"]],
  ["nothing, if its file stands alone", "backoff", []],
])("a stage builds on %s", (_, stage, expected) => {
  expect(listUnderlyingStages(lab, [stage])).toEqual(expected);
});
