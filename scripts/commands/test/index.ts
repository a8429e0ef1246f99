import { command, groups } from "../../cli/command";
import { help } from "../../cli/language";
import { jsonOption, langOption, seedOption, wholeNumber } from "../../cli/options";
import { typedPath } from "../../shared/typed-path";
import type { Options } from "./lab";

export default command("test", help.test.summary)
  .helpGroup(groups.students)
  .argument("[folder]", help.options.labFolder)
  .option("--only [name]", help.test.only)
  .option("--hidden", help.test.hidden)
  .option("-w, --watch", help.test.watch)
  .option("--inspect", help.test.inspect)
  .option("--inspect-port <N>", help.test.inspectPort, wholeNumber(0, 65_535))
  .addOption(seedOption())
  .addOption(jsonOption())
  .addOption(langOption())
  .action(async (name: string | undefined, options: Options) => {
    const folder = typedPath(name);
    const lab = await import("./lab");
    // A controller's tests load the simulated API server, which a lab's do not need.
    await (lab.isProject(folder) ? await import("./controller") : lab).run(folder, options);
  });
