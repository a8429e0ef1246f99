import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { help } from "../../cli/language";
import { langOption, wholeNumber } from "../../cli/options";

export default command("cluster", help.cluster.summary, ({ mission }) =>
  mission === undefined ? {} : { course: "optional" },
)
  .helpGroup(groups.students)
  .option("--parts <dir>", help.cluster.parts)
  .option("--port <N>", help.cluster.port, wholeNumber(0, 65_535), 8001)
  .option("--nodes <N>", help.cluster.nodes, wholeNumber(1, 1_000), 3)
  .option("--seed <N>", help.cluster.seed, wholeNumber(0, 999_999_999), 1)
  .addOption(
    new Option("--mission [id]", help.cluster.mission).conflicts(["nodes", "missions", "link"]),
  )
  .option("--missions", help.cluster.missions)
  .addOption(new Option("--link <URL>", help.cluster.link).conflicts(["seed", "nodes", "missions"]))
  .addOption(langOption())
  .action(lazily(() => import("./main")));
