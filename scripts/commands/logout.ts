import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { langOption } from "../cli/options";

export default command("logout", help.logout.summary)
  .helpGroup(groups.students)
  .addOption(langOption())
  .action(async () => (await import("../shared/student/main")).logout());
