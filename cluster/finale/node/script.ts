import type { FinaleScript } from "../script";
import { crash } from "./faults/crash";
import { crashLoop } from "./faults/crash-loop";
import { replacePod } from "./faults/replace";
import { NodeRun } from "./run";
import { startPod } from "./start";

export const nodeScript: FinaleScript<NodeRun> = {
  createRun: (options, own) => new NodeRun(options, own),
  apply: startPod,
  chapters: { crash, loop: crashLoop, replace: replacePod },
};
