import { command, groups } from "../cli/command";
import { text } from "../cli/language";
import { langOption } from "../cli/options";

export default command(
  "logout",
  text("removes the saved token from this computer", "删除本机保存的令牌"),
)
  .helpGroup(groups.students)
  .addOption(langOption())
  .action(async () => (await import("../shared/student/main")).logout());
