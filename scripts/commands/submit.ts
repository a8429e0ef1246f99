import { command, groups } from "../cli/command";
import { text } from "../cli/language";
import { jsonOption, langOption } from "../cli/options";

export default command(
  "submit",
  text("sends your code to the server, which records the result", "交给服务器评测并记录成绩"),
)
  .helpGroup(groups.students)
  .argument(
    "[folder]",
    text("the lab's folder. The default is the current one", "实验所在的目录，默认是当前目录"),
  )
  .addOption(jsonOption())
  .addOption(langOption())
  .action(async (folder: string | undefined, { json = false }) =>
    (await import("../shared/student/main")).submit(folder, json),
  );
