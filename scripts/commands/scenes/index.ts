import { command, groups, lazily } from "../../cli/command";
import { importSource } from "../../launcher/load.mjs";
import { wholeNumber } from "../../cli/options";

export default command(
  "scenes",
  "runs scenes, prints their captions, and draws them into build/scenes",
  { course: "built", checkout: true },
)
  .helpGroup(groups.contributors)
  .argument("<id...>", "a lesson, a lab, or lab/scene")
  .option(
    "--steps <1,4>",
    "the steps to draw; by default the second, a middle one and the last",
    (list) => list.split(",").map(wholeNumber(1, 9999)),
  )
  .option("--text", "prints the captions and outcomes, and draws nothing")
  .action(lazily(() => importSource("scripts/commands/scenes/main.ts")));
