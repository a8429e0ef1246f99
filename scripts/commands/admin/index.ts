import { type Command, Option } from "commander";
import { command, groups, importServerCode } from "../../cli/command";
import { wholeNumber } from "../../cli/options";
import { dataSettings } from "../../shared/settings/load";
import type * as Server from "./admin.server";
import type { Name } from "./commands";

const admin = command("admin", "manages accounts, and shows the queue, settings and audit log", {
  settings: dataSettings,
}).helpGroup(groups.hosts);

/** Adds a subcommand, which runs the function of that name in commands.ts. */
function add(name: Name, summary: string): Command {
  const subcommand = command(name, summary).action(async () => {
    const { runAdmin } = await importServerCode<typeof Server>(
      "scripts/commands/admin/admin.server.ts",
    );
    await runAdmin(name, subcommand.args, subcommand.opts());
  });
  admin.addCommand(subcommand);
  return subcommand;
}

const page = () =>
  new Option("--page <N>", "the page of a long list").argParser(wholeNumber(1, 999_999));
const mail = () => new Option("--mail", "mails the link instead of printing it");

add("status", "shows the queue, processes, storage and versions");
add("users", "finds accounts by name, address or role").argument("[text]").addOption(page());
add("add", "creates an account and a link that sets its password")
  .arguments("<email> <name>")
  .addOption(mail());
add("role", "sets an account's role: student, instructor or admin").arguments("<email> <role>");
add("email", "corrects an account's address and signs it out").arguments("<email> <new-email>");
add("reset-password", "prints a link that sets a new password")
  .argument("<email>")
  .addOption(mail());
add("disable", "signs an account out and blocks it; its data stays").argument("<email>");
add("enable", "lets a disabled account sign in again").argument("<email>");
add("delete", "deletes an account and its data; its classes keep their results")
  .argument("<email>")
  .option("--yes", "confirms the deletion");
add("erase", "deletes a person's account, roster entries and results in every class")
  .argument("<email>")
  .option("--yes", "confirms the deletion");
add("retry", "queues the submissions again that the site failed to grade");
add("backup", "makes a backup in the backup folder");
add("backups", "lists the backups in that folder");
add("settings", "lists the settings that a site started from here would use");
add("audit", "shows who changed what").addOption(page());

export default admin;
