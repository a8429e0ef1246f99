import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { jsonOption, langOption } from "../cli/options";

export default command("submit", help.submit.summary)
  .helpGroup(groups.students)
  .argument("[folder]", help.options.labFolder)
  .addOption(jsonOption())
  .addOption(langOption())
  .action(async (folder: string | undefined, { json = false }) =>
    (await import("../shared/student/main")).submit(folder, json),
  );
