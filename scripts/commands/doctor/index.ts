import { command, groups, lazily } from "../../cli/command";
import { help } from "../../cli/language";
import { jsonOption, langOption } from "../../cli/options";
import { save } from "./messages";

export default command("doctor", help.doctor.summary)
  .helpGroup(groups.students)
  .argument("<files...>", help.doctor.files)
  .addOption(jsonOption())
  .option("--all", help.doctor.all)
  .addOption(langOption())
  .addHelpText("after", `\n${save}`)
  .action(lazily(() => import("./main")));
