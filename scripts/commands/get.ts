import { type Command } from "commander";
import { command, groups } from "../cli/command";
import { text } from "../cli/language";
import { langOption } from "../cli/options";

export default command(
  "get",
  text(
    "downloads a lab, or updates its tests; never overwrites your code",
    "下载实验或更新测试，不会覆盖你的代码",
  ),
)
  .helpGroup(groups.students)
  .usage("[options] <lab> [folder] | --all [folder]")
  .arguments("[lab] [folder]")
  .option(
    "--all",
    text(
      "downloads all the labs that you have passed, as one repository",
      "把已通过的实验全部下载下来，组成一个仓库",
    ),
  )
  .addOption(langOption())
  .action(async (first: string | undefined, second: string | undefined, { all }, get: Command) => {
    if (all && second !== undefined) get.error("error: too many arguments");
    if (!all && !first) get.error("error: missing required argument 'lab'");
    const student = await import("../shared/student/main");
    await (all ? student.getAll(first) : student.get(first!, second));
  });
