import { command, groups, lazily } from "../../cli/command";
import { text, translate } from "../../cli/language";
import { jsonOption, langOption, seedOption } from "../../cli/options";
import { printJsonError } from "./json-error";

const grade = command(
  "grade",
  text("grades files in the server's sandbox", "在服务器所用的沙箱中评测文件"),
  { course: "optional" },
)
  .helpGroup(groups.students)
  .argument("<lab>")
  .argument("<files...>", text("a folder, or the lab's files", "一个目录，或实验的各个文件"))
  .addOption(jsonOption())
  .addOption(seedOption())
  .addOption(langOption())
  .addHelpText(
    "after",
    text(
      "\nExit code: 0 passed, 1 failed, 2 not graded.",
      "\n退出码：0 通过，1 未通过，2 未能评测。",
    ),
  )
  .action(lazily(() => import("./main")));

// With --json, standard output is exactly one object, even if the arguments are wrong.
export default grade.exitOverride(({ code, message, exitCode }) => {
  const missing = grade.args.length === 0 ? "noLab" : "noFiles";
  const ours = { "commander.unknownOption": "unknownOption", "commander.missingArgument": missing };
  if (exitCode !== 0 && process.argv.includes("--json"))
    printJsonError(ours[code as keyof typeof ours] ?? "badValue", translate(message));
  process.exit(exitCode && 2);
});
