import { command, groups, lazily } from "../../cli/command";
import { allSettings } from "../../shared/settings/load";

export default command(
  "update",
  "builds the new version, lists whom it affects, and switches the running site to it",
  { settings: allSettings, course: "site" },
)
  .helpGroup(groups.hosts)
  .option("--dry-run", "only lists whom it affects")
  .option("--yes", "switches without asking")
  .action(lazily(() => import("./main")));
