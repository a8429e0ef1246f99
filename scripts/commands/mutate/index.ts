import { command, groups, lazily } from "../../cli/command";

export default command(
  "mutate",
  "makes mechanical changes to a lab's reference, and prints those that pass all tests",
  { course: "built" },
)
  .helpGroup(groups.authors)
  .argument("<lab...>")
  .option("--survivors", "skips unlisted changes that their own stage caught in the last run")
  .action(lazily(() => import("./main")));
