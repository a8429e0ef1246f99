/** The options of the driver's pools, for Prisma and for the job queue. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { PrismaPg } from "@prisma/adapter-pg";
import { settingsFolder } from "@/lib/config/root";
import { answerMs, SilenceWatch, type WatchedClient } from "./silent-connections";

export interface PoolSettings {
  /** The `application_name` that the server shows. */
  readonly name?: string | undefined;
  /** The limit for a silent connection, or 0 for none, as for a migration, a backup or a restore. */
  readonly timeoutMs?: number;
  /** Called when a connection turns out to lead through a pooler. */
  readonly onPooler?: () => void;
}

interface Client extends WatchedClient {
  readonly processID: number;
  query(sql: string): Promise<{ rows: { pid?: number }[] }>;
}

/**
 * PostgreSQL compresses every saved draft, and its default method is slow. This has no effect if
 * lz4 is unavailable or the host has set a method.
 */
const preferLz4 = `SELECT set_config(name, 'lz4', false) FROM pg_settings
  WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY (enumvals)`;

/**
 * A statement that has the server roll back a transaction whose client has fallen silent. The server
 * may not learn for hours that such a client is gone, and would keep its rows locked. A limit that
 * the host has set stays.
 */
export function limitIdleTransactions(timeoutMs: number, scope: "session" | "transaction"): string {
  const name = "'idle_in_transaction_session_timeout'";
  return `SELECT set_config(${name}, '${2 * timeoutMs}', ${scope === "transaction"})
    WHERE current_setting(${name}) = '0'`;
}

export function poolOptions(
  url: string,
  { name = "reconcile", timeoutMs = answerMs, onPooler }: PoolSettings = {},
) {
  const options = {
    connectionString: normalizeTlsParameters(url),
    connectionTimeoutMillis: 30_000,
    keepAlive: true,
    // The system's default is two hours. This also ends a backup whose server has died.
    keepAliveInitialDelayMillis: 30_000,
    application_name: name,
  };
  const silence = new SilenceWatch(timeoutMs, () => listBusyProcesses(options, timeoutMs));

  async function onConnect(driverClient: unknown): Promise<void> {
    const client = driverClient as Client;
    let isDirect = true;
    if (timeoutMs > 0) silence.watch(client, () => (isDirect ? client.processID : undefined));

    // A pooler sends a fake process ID when a client connects.
    const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
    isDirect = rows[0]?.pid === client.processID;
    if (!isDirect) return onPooler?.();

    await client.query(`${preferLz4}; ${limitIdleTransactions(timeoutMs, "session")}`);
  }

  // The pool awaits the hook, although its types do not say so.
  return { ...options, onConnect: onConnect as (client: unknown) => void };
}

/**
 * The server processes that have been running a statement of this user for about `timeoutMs`, or
 * waiting for a lock. One that waits for its client is not counted.
 */
async function listBusyProcesses(options: object, timeoutMs: number): Promise<number[]> {
  const limits = { connectionTimeoutMillis: 5_000, query_timeout: 5_000 };
  const connection = await new PrismaPg({ ...options, ...limits }).connect();
  const sql = `SELECT pid FROM pg_stat_activity
    WHERE datname = current_database() AND usename = session_user AND state = 'active'
      AND wait_event_type IS DISTINCT FROM 'Client' AND pid <> pg_backend_pid()
      AND query_start < now() - interval '${timeoutMs / 2} milliseconds'`;

  try {
    const { rows } = await connection.queryRaw({ sql, args: [], argTypes: [] });
    return rows.map(([pid]) => Number(pid));
  } finally {
    await connection.dispose();
  }
}

/**
 * Makes the URL's TLS parameters explicit. The driver verifies the certificate in every mode, but
 * warns that its next version will not. It also resolves file paths against the working directory,
 * which for a built site is not the folder of `.env`.
 */
function normalizeTlsParameters(url: string): string {
  const at = url.indexOf("?");
  if (at < 0) return url;
  const query = new URLSearchParams(url.slice(at));
  const given = query.toString();
  // In libpq this means the system's certificate authorities, which are our default.
  if (query.get("sslrootcert") === "system") {
    query.delete("sslrootcert");
    query.set("sslmode", "verify-full");
  }
  for (const name of ["sslrootcert", "sslcert", "sslkey"]) {
    const file = query.get(name);
    if (file) query.set(name, readablePath(name, file));
  }
  const mode = query.get("sslmode") ?? "";
  if (!query.has("uselibpqcompat")) {
    if (mode === "verify-ca" && query.has("sslrootcert")) query.set("uselibpqcompat", "true");
    else if (["prefer", "require", "verify-ca"].includes(mode)) query.set("sslmode", "verify-full");
  }
  return query.toString() === given ? url : `${url.slice(0, at)}?${query}`;
}

function readablePath(parameter: string, file: string): string {
  const absolute = path.resolve(/* turbopackIgnore: true */ settingsFolder(), file);
  try {
    readFileSync(/* turbopackIgnore: true */ absolute);
    return absolute;
  } catch (error) {
    throw new Error(
      `Cannot read ${absolute} (${(error as NodeJS.ErrnoException).code}), which DATABASE_URL names as ${parameter}.\nCorrect the path. In a container, the file must be mounted there.`,
      { cause: error },
    );
  }
}
