import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { langOption } from "../cli/options";

export default command("status", help.status.summary)
  .helpGroup(groups.students)
  .addOption(langOption())
  .action(async () => (await import("../shared/student/main")).status());
