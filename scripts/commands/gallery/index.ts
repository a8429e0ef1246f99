import { command, groups, lazily } from "../../cli/command";
import { importSource } from "../../launcher/load.mjs";
import { langOption } from "../../cli/options";

export default command(
  "gallery",
  "draws each wrong solution of a lab as a student would see it fail",
  { course: "built", checkout: true },
)
  .helpGroup(groups.contributors)
  .argument("<lab...>")
  .addOption(langOption())
  .action(lazily(() => importSource("scripts/commands/gallery/main.ts")));
