import { command, groups } from "../cli/command";
import { text } from "../cli/language";
import { langOption } from "../cli/options";

export default command(
  "status",
  text("lists the labs, and shows which ones you have passed", "列出全部实验和通过情况"),
)
  .helpGroup(groups.students)
  .addOption(langOption())
  .action(async () => (await import("../shared/student/main")).status());
