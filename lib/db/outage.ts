import { accessSync, constants, existsSync, statSync } from "node:fs";
import path from "node:path";

const diskFull = /\b(ENOSPC|EDQUOT|SQLITE_FULL|53100)\b|disk is full|No space left/;
const unreachable =
  /\b(ECONNREFUSED|ECONNRESET|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH|P100[0-38]|P1017|57P0[1-3]|SQLITE_(IOERR|READONLY|CANTOPEN)\w*|DatabaseNotReachable|ConnectionClosed|SocketTimeout)\b|Connection terminated|when trying to connect|the database system is/;

/** Whether an error from the database means trouble that a host has to fix, rather than a bug. */
export function outageOf(error: unknown): "disk-full" | "database-broken" | undefined {
  if (!(error instanceof Error)) return undefined;
  // Prisma's driver has PostgreSQL's code here.
  const { originalCode } = (error.cause ?? {}) as { originalCode?: string };
  const text = `${(error as NodeJS.ErrnoException).code} ${originalCode} ${error.message}`;
  if (diskFull.test(text)) return "disk-full";
  return unreachable.test(text) ? "database-broken" : outageOf(error.cause);
}

/** Prisma's driver gives only these names as its message. */
const refusals: Readonly<Record<string, string>> = {
  DatabaseNotReachable: "Check that it is running, and the host and port in DATABASE_URL.",
  DatabaseDoesNotExist: "Create the database (createdb), or correct its name in DATABASE_URL.",
  DatabaseAccessDenied: "Check the user in DATABASE_URL, and the server's pg_hba.conf.",
  AuthenticationFailed: "Check the user and password in DATABASE_URL.",
  TooManyConnections: "Raise the server's max_connections, or run fewer processes.",
};

/** Why PostgreSQL could not be connected to, and what to do. Undefined for any other error. */
export function explainRefusal(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { kind = "", originalMessage = "no answer" } = (error.cause ?? {}) as Record<
    string,
    string
  >;
  return refusals[kind] && `Cannot connect to PostgreSQL: ${originalMessage}.\n${refusals[kind]}`;
}

/** Throws, with the command that fixes it, if this user cannot write to the folder or to those of its files that exist. */
export function checkOwner(folder: string, files: readonly string[]): void {
  const paths = [
    folder,
    ...files.map((file) => path.join(/* turbopackIgnore: true */ folder, file)),
  ];
  for (const file of paths.filter((each) => existsSync(each))) {
    try {
      accessSync(file, constants.R_OK | constants.W_OK);
    } catch (error) {
      const user = `${process.getuid?.()}:${process.getgid?.()}`;
      throw new Error(
        (error as NodeJS.ErrnoException).code === "EROFS"
          ? `${folder} is read-only. Mount a writable volume there, or set DATA_DIR to another folder.`
          : `The site runs as user ${user} and cannot write to ${file}, which belongs to user ${statSync(file).uid}. Nothing was changed.\nRun: chown -R ${user} "${folder}" && chmod -R u+rwX "${folder}"`,
      );
    }
  }
}
