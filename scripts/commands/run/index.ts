import { Argument } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { help } from "../../cli/language";
import { langOption } from "../../cli/options";
import { typedPath } from "../../shared/typed-path";

export default command("run", help.run.summary)
  .helpGroup(groups.students)
  .addArgument(
    new Argument("<part>").choices([
      "informer",
      "scheduler",
      "leader-election",
      "controller",
      "clean-up",
    ]),
  )
  .argument("[folder]")
  .option("--kubeconfig <file>", help.run.kubeconfig, typedPath)
  .option("--context <name>", help.run.context)
  .option("--allow-remote <context>", help.run.allowRemote)
  .option("--namespace <name>", help.run.namespace)
  .option("--parts <dir>", help.run.parts, typedPath)
  .option("--skip-tests", help.run.skipTests, false)
  .option("--print-rbac", help.run.printRbac)
  .addOption(langOption())
  .addHelpText("after", help.run.partList)
  .hook("preAction", (run) => {
    const [part, folder] = run.args;
    if (folder !== undefined && part !== "controller") run.error("error: too many arguments");
    if (part === "clean-up" && run.opts().printRbac)
      run.error("error: unknown option '--print-rbac'");
  })
  .action(lazily(() => import("./main")));
