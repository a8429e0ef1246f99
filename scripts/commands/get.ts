import { type Command } from "commander";
import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { langOption } from "../cli/options";

export default command("get", help.get.summary)
  .helpGroup(groups.students)
  .usage("[options] <lab> [folder] | --all [folder]")
  .arguments("[lab] [folder]")
  .option("--all", help.get.all)
  .addOption(langOption())
  .action(async (first: string | undefined, second: string | undefined, { all }, get: Command) => {
    if (all && second !== undefined) get.error("error: too many arguments");
    if (!all && !first) get.error("error: missing required argument 'lab'");
    const student = await import("../shared/student/main");
    await (all ? student.getAll(first) : student.get(first!, second));
  });
