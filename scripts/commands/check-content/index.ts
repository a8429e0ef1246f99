import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";

export default command("check-content", "does only the part of check that concerns texts", {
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
