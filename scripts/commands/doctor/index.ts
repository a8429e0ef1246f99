import { command, groups, lazily } from "../../cli/command";
import { text } from "../../cli/language";
import { jsonOption, langOption } from "../../cli/options";
import { save } from "./messages";

export default command(
  "doctor",
  text(
    "explains why pods aren't running, from saved kubectl output",
    "根据保存的 kubectl 输出，分析 Pod 为什么跑不起来",
  ),
)
  .helpGroup(groups.students)
  .argument("<files...>", text("JSON or YAML; - is standard input", "JSON 或 YAML；- 表示标准输入"))
  .addOption(jsonOption())
  .option("--all", text("lists every affected pod", "列出全部受影响的 Pod"))
  .addOption(langOption())
  .addHelpText("after", `\n${save}`)
  .action(lazily(() => import("./main")));
