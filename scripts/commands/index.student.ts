/** The table of commands in the students' package, and its entry point. */
import { version } from "@/package.json";
import get from "./get";
import login from "./login";
import logout from "./logout";
import status from "./status";
import submit from "./submit";
import test from "./test";
import { endWithNpm } from "../launcher/children.mjs";
import { command } from "../cli/command";
import { text } from "../cli/language";

const summary = text(
  "This package has the commands for labs. Others, such as cluster and run, need Reconcile's full package.",
  "这个软件包只含做实验用的命令。cluster、run 等其他命令需要 Reconcile 的完整软件包。",
);
const program = command("reconcile", summary, { settings: false })
  .version(version, "-v, --version")
  .helpCommand(false)
  .showHelpAfterError(summary);
for (const each of [login, get, test, submit, status, logout])
  program.addCommand(each.helpGroup(text("Commands:", "命令：")));

endWithNpm();
await program.parseAsync();
