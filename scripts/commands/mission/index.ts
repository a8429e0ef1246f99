import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { wholeNumber } from "../../cli/options";

export default command(
  "mission",
  "plays commands against a mission, and prints the state of its goals",
  { course: "built" },
)
  .helpGroup(groups.authors)
  .argument("<id>")
  .argument("[command...]", "each in quotes, such as 'kubectl get pods'")
  .option("--seed <N>", "the variant's seed", wholeNumber(0, 999_999_999), 1)
  .option("--cause <id>", "takes the first seed that has this cause")
  .option("--solution", "plays the solution after the commands")
  .addOption(
    new Option(
      "--rerun <how>",
      "plays the trigger with or without the mission's prevention",
    ).choices(["with", "without"]),
  )
  .option(
    "--eval <CEL>",
    "prints the value of an expression at the end; may be repeated",
    (source, earlier: string[] = []) => [...earlier, source],
  )
  .action(lazily(() => import("./main")));
