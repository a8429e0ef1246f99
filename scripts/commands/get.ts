import { type Command, Option } from "commander";
import { accountSources } from "@/lib/student-folder/own-code";
import { command, groups } from "../cli/command";
import { help } from "../cli/language";
import { langOption } from "../cli/options";

export default command("get", help.get.summary)
  .helpGroup(groups.students)
  .usage("[options] [lab] [folder] | --all [folder]")
  .arguments("[lab] [folder]")
  .option("--all", help.get.all)
  .addOption(new Option("--from <version>", help.get.from).choices(accountSources).conflicts("all"))
  .addOption(langOption())
  .action(
    async (first: string | undefined, second: string | undefined, { all, from }, get: Command) => {
      if (all && second !== undefined) get.error("error: too many arguments");
      const student = await import("../shared/student/main");
      await (all ? student.getAll(first) : student.get(first, second, from));
    },
  );
