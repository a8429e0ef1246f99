import { parseArgs } from "node:util";
import { mailCourse } from "@/lib/site/identity";
import { commandLine as actor } from "@/lib/admin/actor";
import { readAuditLog } from "@/lib/admin/audit-log";
import { backupPath, backUpNow, listBackups } from "@/lib/admin/backups";
import type { Paged } from "@/lib/admin/paging";
import { formatBytes, retryUngraded, siteStatus } from "@/lib/admin/status";
import * as users from "@/lib/admin/users";
import type { Environment } from "@/lib/config";
import { settingsInForce } from "@/lib/config/in-force";
import type { Database } from "@/lib/db";

export class UsageError extends Error {}

interface Context {
  readonly db: Database;
  readonly env: Environment;
  readonly page: number;
  readonly mail: boolean;
  readonly yes: boolean;
}

interface Command {
  /** `<required>`, `[optional]` and `[--flag]`. */
  readonly takes: string;
  readonly does: string;
  run(context: Context, ...args: string[]): Promise<string>;
}

const commands: Readonly<Record<string, Command>> = {
  status: { takes: "", does: "shows the queue, processes, storage and versions", run: status },
  users: {
    takes: "[text] [--page N]",
    does: "finds accounts by name, address or role",
    run: async ({ db, page }, text = "") =>
      listing(await users.findUsers(db, actor, text, page), page, (user) => [
        user.email,
        user.disabled ? `${user.role}, disabled` : user.role,
        user.name,
      ]),
  },
  add: {
    takes: "<email> <name> [--mail]",
    does: "creates an account and a link that sets its password",
    async run(context, email, name) {
      await users.createUser(context.db, actor, { email, name });
      return resetLink(context, email);
    },
  },
  role: {
    takes: "<email> <role>",
    does: `sets the role: ${users.roles.join(", ")}`,
    async run({ db }, email, name) {
      const role = users.roles.find((each) => each === name);
      if (!role)
        throw new UsageError(
          `There is no role "${name}". Choose one of: ${users.roles.join(", ")}.`,
        );
      await users.setRole(db, actor, email, role);
      return `${email} now has the role ${role}.`;
    },
  },
  "reset-password": {
    takes: "<email> [--mail]",
    does: "prints or mails a link that sets a new password",
    run: resetLink,
  },
  disable: {
    takes: "<email>",
    does: "signs an account out and blocks it; its data stays",
    run: ({ db }, email) =>
      users.setDisabled(db, actor, email, true).then(() => `${email} is disabled.`),
  },
  enable: {
    takes: "<email>",
    does: "lets it sign in again",
    run: ({ db }, email) =>
      users.setDisabled(db, actor, email, false).then(() => `${email} is enabled.`),
  },
  delete: {
    takes: "<email> [--yes]",
    does: "deletes an account and all its data",
    async run({ db, yes }, email) {
      const { submissions, passes } = await users.getUser(db, actor, email);
      if (!yes)
        throw new UsageError(
          `This permanently deletes ${email} (submissions: ${submissions}, passes: ${passes}). Add --yes to go ahead.`,
        );
      await users.deleteUser(db, actor, email);
      return `${email} is deleted.`;
    },
  },
  retry: {
    takes: "",
    does: "queues the submissions again that the site failed to grade",
    run: async ({ db }) => `Submissions queued: ${await retryUngraded(db, actor)}.`,
  },
  backup: {
    takes: "",
    does: "makes a backup in the backup folder",
    run: async ({ db, env }) => backupPath(env, await backUpNow(db, actor, env)),
  },
  backups: {
    takes: "",
    does: "lists the backups in that folder",
    run: async ({ env }) =>
      table(
        listBackups(env).map(({ name, bytes, at }) => [
          time(at),
          formatBytes(bytes),
          backupPath(env, name),
        ]),
      ),
  },
  settings: {
    takes: "",
    does: "lists the settings that a site started from here would use",
    run: async ({ env }) =>
      table(
        settingsInForce(env).map(({ name, value, set }) => [name, set ? "set" : "default", value]),
      ),
  },
  audit: {
    takes: "[--page N]",
    does: "shows who changed what",
    run: async ({ db, page }) =>
      listing(await readAuditLog(db, actor, "en", page), page, (line) => [
        time(line.at),
        line.actor,
        line.action,
        line.target,
        line.detail,
      ]),
  },
};

export const usage = `Usage: npm run admin -- <command>   (installed: npx --no-install reconcile admin <command>)\n\n${table(
  Object.entries(commands).map(([name, { takes, does }]) => [`  ${name} ${takes}`, does]),
)}`;

/** Checks the arguments before any database is opened. Returns the command, which resolves to its output. */
export function parseCommand(argv: string[]): (db: Database, env: Environment) => Promise<string> {
  const { values, positionals } = parseArgs({
    args: argv,
    allowPositionals: true,
    options: { page: { type: "string" }, mail: { type: "boolean" }, yes: { type: "boolean" } },
  });
  const [name = "", ...args] = positionals;
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command) throw new UsageError(`There is no command "${name}".\n\n${usage}`);
  const count = (pattern: RegExp) => command.takes.match(pattern)?.length ?? 0;
  const { page = "1", mail = false, yes = false } = values;
  if (args.length < count(/</g) || args.length > count(/<|\[\w/g) || !/^[1-9]\d{0,5}$/.test(page))
    throw new UsageError(`Usage: ${name} ${command.takes}`);
  return (db, env) => {
    if (mail && !env.SMTP_URL)
      throw new UsageError("--mail needs SMTP_URL. Leave it out to print the link.");
    return command.run({ db, env, page: Number(page), mail, yes }, ...args);
  };
}

async function resetLink({ db, env, mail }: Context, email: string): Promise<string> {
  const link = await users.issueResetLink(db, actor, email, {
    mail,
    course: mail ? await mailCourse() : undefined,
  });
  if (mail) return `Sent a link to ${email}.`;
  const url = new URL(link, env.NEXTAUTH_URL ?? `http://localhost:${env.PORT}`);
  return `Give this link to ${email}. It works once, within 24 hours:\n${url.href}`;
}

async function status({ db, env }: Context): Promise<string> {
  const { version, node, queue, graders, processes, storage, ungraded, backupFailed } =
    await siteStatus(db, actor, env);
  const free = storage.freeBytes === null ? "" : `, ${formatBytes(storage.freeBytes)} free`;
  return table([
    ["Versions", `Reconcile ${version}, Node ${node}, ${storage.engine}`],
    [
      "Storage",
      `${formatBytes(storage.databaseBytes)}${free}; accounts: ${storage.accounts}, submissions: ${storage.submissions}`,
    ],
    [
      "Queue",
      `${queue.waiting} waiting (longest: ${queue.oldestSeconds} s), ${queue.running} being graded`,
    ],
    ["Graders", String(graders)],
    ...processes.map((each) => [
      "Process",
      `${each.host}/${each.pid}: ${each.role}, version ${each.version}, ${each.problem ?? "healthy"}`,
    ]),
    ...(ungraded > 0
      ? [
          [
            "Warning",
            `Submissions the site failed to grade: ${ungraded}. Fix the cause, then use retry.`,
          ],
        ]
      : []),
    ...(backupFailed ? [["Warning", "The last backup failed. The server's log says why."]] : []),
  ]);
}

function listing<Item>(
  { items, more }: Paged<Item>,
  page: number,
  row: (item: Item) => string[],
): string {
  return table(items.map(row)) + (more ? `\nThere are more: add --page ${page + 1}` : "");
}

function table(rows: readonly (readonly string[])[]): string {
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(width(column))).join("  "));
  // People choose their own names, and a terminal obeys control characters.
  return (
    lines.map((line) => line.replace(/\p{Cc}/gu, " ").trimEnd()).join("\n") || "Nothing found."
  );
}

function time(at: number): string {
  return `${new Date(at).toISOString().slice(0, 19)}Z`;
}
