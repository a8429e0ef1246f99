import { command, groups, lazily } from "../../cli/command";

// It reads the settings itself, after it has noted which variables the shell sets.
export default command("start", "serves the site, and builds what has changed first", {
  settings: false,
})
  .helpGroup(groups.hosts)
  .action(lazily(() => import("./main")));
