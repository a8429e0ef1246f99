import { command, groups, lazily } from "../../cli/command";
import { help, translate } from "../../cli/language";
import { jsonOption, langOption, seedOption } from "../../cli/options";
import { printJsonError } from "./json-error";

const grade = command("grade", help.grade.summary, { course: "optional" })
  .helpGroup(groups.students)
  .argument("<lab>")
  .argument("<files...>", help.grade.files)
  .addOption(jsonOption())
  .addOption(seedOption())
  .addOption(langOption())
  .addHelpText("after", help.grade.exitCodes)
  .action(lazily(() => import("./main")));

// With --json, standard output is exactly one object, even if the arguments are wrong.
export default grade.exitOverride(({ code, message, exitCode }) => {
  const missing = grade.args.length === 0 ? "noLab" : "noFiles";
  const errorCodes = {
    "commander.unknownOption": "unknownOption",
    "commander.missingArgument": missing,
  };
  if (exitCode !== 0 && process.argv.includes("--json"))
    printJsonError(errorCodes[code as keyof typeof errorCodes] ?? "badValue", translate(message));
  process.exit(exitCode && 2);
});
