import { mailCourse } from "@/lib/site/identity";
import { commandLine as actor } from "@/lib/admin/actor";
import { readAuditLog } from "@/lib/admin/audit-log";
import { listBackups } from "@/lib/admin/backup-folder";
import { formatAge } from "@/lib/admin/backup-status";
import { backUpNow } from "@/lib/admin/backups";
import type { Paged } from "@/lib/admin/paging";
import { formatBytes, retryUngraded, siteStatus } from "@/lib/admin/status";
import * as users from "@/lib/admin/users";
import type { Environment } from "@/lib/config";
import { settingsInForce } from "@/lib/config/in-force";
import type { Database } from "@/lib/db";
import { fill } from "@/lib/i18n/fill";
import { en as words } from "@/lib/i18n/messages/admin";
import { openClassSite } from "./class-site";

export class UsageError extends Error {}

export interface Options {
  readonly page?: number;
  readonly mail?: boolean;
  readonly yes?: boolean;
}

interface Context extends Options {
  readonly db: Database;
  readonly env: Environment;
  /** The site's own database, if `db` is a migrated copy of it. */
  readonly original?: Database;
}

export interface Command {
  /** Whether it only reads. Such a command never migrates the database. */
  readonly reports?: true;
  /** Resolves to the output. */
  run(context: Context, ...args: string[]): Promise<string>;
}

export type Name = keyof typeof commands;

/** index.ts declares their arguments. */
export const commands = {
  status: { reports: true, run: status },
  users: {
    reports: true,
    run: async ({ db, page = 1 }, text: string = "") =>
      listing(await users.findUsers(db, actor, text, page), page, (user) => [
        user.email,
        user.disabled ? `${user.role}, disabled` : user.role,
        user.name,
      ]),
  },
  add: {
    async run(context, email, name) {
      await users.createUser(context.db, actor, { email, name });
      return resetLink(context, email);
    },
  },
  role: {
    async run({ db }, email, name) {
      const role = users.roles.find((each) => each === name);
      if (!role) {
        throw new UsageError(
          `There is no role "${name}". Choose one of: ${users.roles.join(", ")}.`,
        );
      }
      await users.setRole(db, actor, email, role);
      return `${email} now has the role ${role}.`;
    },
  },
  email: {
    run: async ({ db }, email, corrected) =>
      `${email} now signs in as ${await users.setEmail(db, actor, email, corrected)}.`,
  },
  "reset-password": { run: resetLink },
  disable: {
    run: ({ db }, email) =>
      users.setDisabled(db, actor, email, true).then(() => `${email} is disabled.`),
  },
  enable: {
    run: ({ db }, email) =>
      users.setDisabled(db, actor, email, false).then(() => `${email} is enabled.`),
  },
  delete: {
    async run({ db, yes }, email) {
      const { submissions, passes } = await users.getUser(db, actor, email);
      if (!yes) {
        throw new UsageError(
          `This permanently deletes ${email} (submissions: ${submissions}, passes: ${passes}). Add --yes to go ahead.`,
        );
      }
      await users.deleteUser(await openClassSite(db), actor, email);
      return `${email} is deleted.`;
    },
  },
  erase: {
    async run({ db, yes }, email) {
      if (!yes) {
        throw new UsageError(
          `This permanently erases ${email}, with their results in every class. Add --yes to go ahead.`,
        );
      }
      const { otherAccounts } = await users.erasePerson(db, actor, email);
      const others = otherAccounts.map(
        (other) =>
          `The account ${other} had one of their roster entries. If it is theirs, erase it too.`,
      );
      return [`${email} is erased. Only earlier backups still have their data.`, ...others].join(
        "\n",
      );
    },
  },
  retry: { run: async ({ db }) => `Submissions queued: ${await retryUngraded(db, actor)}.` },
  backup: { run: ({ db, env }) => backUpNow(db, actor, env) },
  backups: {
    reports: true,
    run: async ({ env }) =>
      table(
        listBackups(env.backupDir).map(({ path, bytes, at }) => [
          time(at),
          formatBytes(bytes),
          path,
        ]),
      ),
  },
  settings: {
    reports: true,
    run: async ({ env }) =>
      table(
        settingsInForce(env).map(({ name, value, set }) => [name, set ? "set" : "default", value]),
      ),
  },
  audit: {
    reports: true,
    run: async ({ db, page = 1 }) =>
      listing(await readAuditLog(db, actor, "en", page), page, (line) => [
        time(line.at),
        line.actor,
        line.action,
        line.target,
        line.detail,
      ]),
  },
} satisfies Record<string, Command>;

async function resetLink({ db, env, mail = false }: Context, email: string): Promise<string> {
  const link = await users.issueResetLink(db, actor, email, {
    mail,
    course: mail ? await mailCourse() : undefined,
  });
  if (mail) return `Sent a link to ${email}.`;
  const url = new URL(link, env.NEXTAUTH_URL ?? `http://localhost:${env.PORT}`);
  return `Give this link to ${email}. It works once, within 24 hours:\n${url.href}`;
}

async function status({ db, env, original }: Context): Promise<string> {
  const { version, node, queue, graders, processes, storage, ungraded, backups } = await siteStatus(
    db,
    actor,
    env,
    original,
  );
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
    ...(backups.lastAt ? [[words.backups.last, formatAge(backups.lastAt, "en")]] : []),
    ...(backups.notice ? [["Backups", words.backups.notices[backups.notice]]] : []),
    ...(backups.foreign.length > 0
      ? [["Warning", fill(words.backups.foreign, { names: backups.foreign.join(", ") })]]
      : []),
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
