import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";

export default command(
  "check-content",
  "checks only the texts, and also replays their commands on a real API server",
  {
    course: "built",
  },
)
  .helpGroup(groups.authors)
  .argument("[id...]", "lessons, labs and missions. The default is all content")
  .addOption(
    new Option(
      "--replay <where>",
      "replays commands only on our own cluster, or replays and proves nothing",
    ).choices(["simulated", "none"]),
  )
  .action(lazily(() => import("./main")));
