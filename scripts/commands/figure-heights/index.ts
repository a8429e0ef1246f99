import { command, groups, lazily } from "../../cli/command";
import { importSource } from "../../launcher/load.mjs";

export default command(
  "figure-heights",
  "measures the figures of a running site, so that lessons keep room for them",
  { course: "edit-own", checkout: true },
)
  .helpGroup(groups.contributors)
  .argument("<site>", "its URL, such as http://localhost:3000")
  .argument("[lesson...]", "the default is all lessons")
  .action(lazily(() => importSource("scripts/commands/figure-heights/main.ts")));
