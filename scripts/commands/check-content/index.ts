import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";

export default command("check-content", "checks the course's texts, and replays their commands", {
  course: "built",
})
  .helpGroup(groups.authors)
  .argument("[id...]", "lessons, labs and missions. The default is all content")
  .addOption(
    new Option(
      "--replay <where>",
      "replays commands only on our own cluster, or replays and proves nothing",
    ).choices(["simulated", "none"]),
  )
  .action(lazily(() => import("./main")));
