import { command, groups, lazily } from "../../cli/command";

export default command("reading-time", "prints the minutes, words and predictions of lessons", {
  course: "built",
})
  .helpGroup(groups.authors)
  .argument("[lesson...]")
  .action(lazily(() => import("./main")));
