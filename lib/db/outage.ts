import { accessSync, constants, existsSync, statSync } from "node:fs";
import path from "node:path";

/**
 * These patterns match the codes and texts of errors from Node (E…), SQLite, Prisma (P…) and
 * PostgreSQL (53100 is a full disk, 57P01 to 57P03 mean that the server is stopping or
 * starting, 25P03 that it has ended a silent transaction, and 25006 that it is read-only).
 */
const diskFull =
  /\b(ENOSPC|EDQUOT|SQLITE_FULL|SQLITE_IOERR_SHMSIZE|53100)\b|disk is full|No space left/;
const unreachable =
  /\b(ECONNREFUSED|ECONNRESET|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH|P100[0-38]|P1017|57P0[1-3]|25P03|25006|SQLITE_(IOERR|READONLY|CANTOPEN)\w*|DatabaseNotReachable|ConnectionClosed|SocketTimeout)\b|Connection terminated|PostgreSQL has not answered|is not queryable|when trying to connect|the database system is/;
/** PgBouncer gives all of its errors the code of a protocol violation, which can also be our bug. */
const poolerWithoutServer =
  /server login has been failing|server conn crashed|pgbouncer cannot connect|(query_wait|client_login)_timeout|no more connections allowed/;

const damaged = /\bSQLITE_(CORRUPT|NOTADB)\w*: (?<reason>[^\n"`]*)/;

/** What SQLite says about its damaged file. Undefined for any other error. */
export function findDamage(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  return damaged.exec(error.message)?.groups?.["reason"] ?? findDamage(error.cause);
}

/** Classifies a database error that the host has to fix. Undefined for others, which are bugs. */
export function outageOf(error: unknown): "disk-full" | "database-broken" | undefined {
  if (!(error instanceof Error)) return undefined;
  // Prisma's driver puts PostgreSQL's error code here.
  const { originalCode } = (error.cause ?? {}) as { originalCode?: string };
  const text = `${(error as NodeJS.ErrnoException).code} ${originalCode} ${error.message}`;
  if (diskFull.test(text)) return "disk-full";
  if ([unreachable, poolerWithoutServer, damaged].some((pattern) => pattern.test(text)))
    return "database-broken";
  return outageOf(error.cause);
}

/** Catches the failure of a write that can be left out or done later, such as a cache's. */
export function ignoreFullDisk(error: unknown): undefined {
  if (outageOf(error) !== "disk-full") throw error;
  return undefined;
}

/** An error from Prisma's driver. Its message is often just the `kind`. */
interface DriverError {
  readonly kind?: string;
  readonly originalCode?: string;
  readonly originalMessage?: string;
  /** Set for TLS errors. */
  readonly reason?: string;
}

/** Advice by the kind and text of an error. The first match counts. */
const refusals: readonly (readonly [RegExp, string])[] = [
  [
    /does not support SSL/,
    "Turn on TLS on the server, or remove sslmode from DATABASE_URL if the network is trusted.",
  ],
  [
    /^TlsConnectionError.*(altnames|does not match)/,
    "Use the host name that the certificate is for in DATABASE_URL. With sslmode=verify-ca and sslrootcert=<file>, the name is not checked.",
  ],
  [
    /^TlsConnectionError.*(expired|not yet valid)/,
    "Check this machine's clock, or have the server's certificate renewed.",
  ],
  [
    /^TlsConnectionError/,
    "If the server's certificate comes from a private CA, get the CA's certificate from your provider and add sslrootcert=<file> to DATABASE_URL.\nTo encrypt without checking the certificate, as psql does, use sslmode=require&uselibpqcompat=true.",
  ],
  [/valid client certificate/, "Add sslcert=<file> and sslkey=<file> to DATABASE_URL."],
  [
    /no encryption|SSL off|SSL required/,
    "If the server requires TLS, add sslmode=verify-full to DATABASE_URL. Otherwise check the user, and the server's pg_hba.conf.",
  ],
  [/statement pooling/, "Set PgBouncer's pool_mode to transaction."],
  [
    /unsupported startup parameter/,
    "The pooler does not pass this on. Remove it from DATABASE_URL, and set it with ALTER ROLE … SET instead.",
  ],
  [
    /^(DatabaseNotReachable|SocketTimeout|ConnectionClosed)/,
    "Check that it is running, and the host and port in DATABASE_URL.",
  ],
  [
    /^DatabaseDoesNotExist|no such database/,
    "Create the database (createdb), or correct its name in DATABASE_URL.",
  ],
  [/^AuthenticationFailed|authentication failed/, "Check the user and password in DATABASE_URL."],
  [/^DatabaseAccessDenied/, "Check the user in DATABASE_URL, and the server's pg_hba.conf."],
  [/^TooManyConnections/, "Raise the server's max_connections, or run fewer processes."],
];

/** Advice by SQLSTATE, for statements that fail on a working connection. */
const denials: Readonly<Record<string, string>> = {
  "42501":
    "The user in DATABASE_URL needs CONNECT on the database and CREATE on the schema, and must own the site's tables.",
  "25006": "DATABASE_URL must lead to the primary server, not to a read-only replica.",
};

/** Why PostgreSQL refused a connection or a statement, and what to do. Undefined for any other error. */
export function explainRefusal(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const { kind, originalCode = "", originalMessage, reason } = (error.cause ?? {}) as DriverError;
  if (!kind) return undefined;
  const serverMessage = (originalMessage ?? reason ?? "no answer").trim();
  if (denials[originalCode])
    return `PostgreSQL refused: ${serverMessage}.\n${denials[originalCode]}`;
  const advice = refusals.find(([pattern]) => pattern.test(`${kind} ${serverMessage}`))?.[1];
  return advice && `Cannot connect to PostgreSQL: ${serverMessage}.\n${advice}`;
}

/**
 * Throws if this user cannot write to the folder or its existing files. The message has the command
 * that fixes it.
 */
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
