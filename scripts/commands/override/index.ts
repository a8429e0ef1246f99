import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";

const action = (name: string, does: string) =>
  new Option(`--${name}`, `after an update, ${does}`).conflicts(
    ["diff", "merge", "accept"].filter((other) => other !== name),
  );

export default command("override", "copies a built-in text into the course, for editing")
  .helpGroup(groups.authors)
  .argument("[id]", "a lesson or lab. Without one, it lists the files that you have replaced")
  .argument("[part...]", "en, zh, quiz or predictions of a lesson; instructions or hints of a lab")
  .addOption(action("diff", "shows how the original has changed since you copied it"))
  .addOption(action("merge", "applies that change to your file"))
  .addOption(action("accept", "keeps your file as it is, and clears the warning"))
  .action(lazily(() => import("./main")));
