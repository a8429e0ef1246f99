import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { langOption } from "../cli/options";

export default command("login", help.login.summary)
  .helpGroup(groups.students)
  .argument("<URL>")
  .addOption(langOption())
  .action(async (url: string) => (await import("../shared/student/main")).login(url));
