import { command, groups } from "../../cli/command";
import { text } from "../../cli/language";
import { jsonOption, langOption, seedOption, wholeNumber } from "../../cli/options";
import { typedPath } from "../../shared/typed-path";
import type { Options } from "./lab";

export default command(
  "test",
  text(
    "runs the visible tests on this computer; works offline",
    "在本机运行可见的测试，离线也能用",
  ),
)
  .helpGroup(groups.students)
  .argument(
    "[folder]",
    text("the lab's folder. The default is the current one", "实验所在的目录，默认是当前目录"),
  )
  .option(
    "--only [name]",
    text(
      "runs one test (by id) or one stage (by number or id)",
      "只运行一个测试（写 id）或一个阶段（写序号或 id）",
    ),
  )
  .option("-w, --watch", text("runs again whenever you save a file", "每次保存文件后重新运行"))
  .option(
    "--inspect",
    text("runs under a debugger, outside the sandbox", "在沙箱之外运行，供调试器连接"),
  )
  .option(
    "--inspect-port <N>",
    text("the same, on another port", "同上，但换一个端口"),
    wholeNumber(0, 65_535),
  )
  .addOption(seedOption())
  .addOption(jsonOption())
  .addOption(langOption())
  .action(async (name: string | undefined, options: Options) => {
    const folder = typedPath(name);
    const lab = await import("./lab");
    // A controller's tests load the simulated API server, which a lab's do not need.
    await (lab.isProject(folder) ? await import("./controller") : lab).run(folder, options);
  });
