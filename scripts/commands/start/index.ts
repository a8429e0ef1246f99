import { command, groups, lazily } from "../../cli/command";

// It reads the settings itself, after it has noted which variables the shell sets.
export default command("start", "serves the published version, and builds one if there is none", {
  settings: false,
})
  .helpGroup(groups.hosts)
  .action(lazily(() => import("./main")));
