/** The table of commands in the students' package, and its entry point. */
import { version } from "@/package.json";
import cluster from "./cluster";
import doctor from "./doctor";
import get from "./get";
import login from "./login";
import logout from "./logout";
import { newController } from "./new/controller-command";
import run from "./run";
import status from "./status";
import submit from "./submit";
import test from "./test";
import { endWithNpm } from "../launcher/children.mjs";
import { command } from "../cli/command";
import { help } from "../cli/language";
import { checkOptionsTakenByNpm } from "../cli/npm-options";
import { updateInstallingFolder } from "../shared/student/npm-scripts";

const program = command("reconcile", help.studentPackage, { settings: false })
  .version(version, "-v, --version")
  .helpCommand(false)
  .showHelpAfterError(help.studentPackage);
const create = command("new", help.newController.summary).addCommand(newController);
for (const each of [login, get, test, submit, status, cluster, run, create, doctor, logout])
  program.addCommand(each.helpGroup(help.commands));

endWithNpm();
updateInstallingFolder();
const [name, ...args] = process.argv.slice(2);
const chosen = program.commands.find((each) => each.name() === name);
if (chosen) checkOptionsTakenByNpm(chosen, args, process.env);
await program.parseAsync();
