import { command, groups, lazily } from "../../cli/command";
import { allSettings } from "../../shared/settings/load";

export default command(
  "update",
  "publishes what is in the folder, after listing whom that affects; the site may be running",
  { settings: allSettings },
)
  .helpGroup(groups.hosts)
  .option("--dry-run", "only lists what would change")
  .option("--yes", "publishes without asking")
  .action(lazily(() => import("./main")));
