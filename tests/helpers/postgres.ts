import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  chownSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { freePort } from "@/scripts/shared/free-port";
import { ready } from "./ready";

export interface PostgresServer {
  urlOf(name: string): string;
  /** Makes a database, empty or like another one, and returns its URL. */
  createDatabase(name: string, like?: string): string;
  /** The database's structure as SQL, in an order of its own. */
  structure(name: string): string;
  /** Runs SQL in a database as the superuser, and returns the rows as text. */
  sql(name: string, statements: string): string;
  stop(): Promise<void>;
}

/** The folder of initdb and postgres, or undefined where PostgreSQL is not installed. */
export function postgresBinaries(): string | undefined {
  const debian = "/usr/lib/postgresql";
  const folders = existsSync(debian)
    ? readdirSync(debian)
        .sort((a, b) => Number(b) - Number(a))
        .map((version) => path.join(debian, version, "bin"))
    : [];
  return [...folders, ...(process.env.PATH ?? "").split(path.delimiter)].find(
    (folder) =>
      existsSync(path.join(folder, "initdb")) && existsSync(path.join(folder, "postgres")),
  );
}

export const postgresMissing = "PostgreSQL is not installed here (apt-get install postgresql)";
/** A test on PostgreSQL ends its name with this, which tells the summary why it was skipped. */
export const postgresSuffix = postgresBinaries() ? "" : `: skipped, ${postgresMissing}`;

/**
 * Starts a PostgreSQL of the test's own: a cluster in a temporary folder, on a free port, without durability.
 *
 * @param files written into the cluster's folder first, such as pg_hba.conf
 */
export function startPostgres(
  files: Readonly<Record<string, string>> = {},
): Promise<PostgresServer> {
  const place = initialized(newPlace());
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(place.cluster, name);
    writeFileSync(file, text, { mode: 0o600 });
    const { uid, gid } = place.options;
    if (uid !== undefined && gid !== undefined) chownSync(file, uid, gid);
  }
  return serve(place);
}

/**
 * Starts a copy of a cluster that `prepare` has filled. Preparing takes seconds, so it is done once on a machine.
 *
 * @param name has to change whenever `prepare` would do something else
 */
export async function startPreparedPostgres(
  name: string,
  prepare: (server: PostgresServer) => Promise<unknown>,
): Promise<PostgresServer> {
  const place = newPlace();
  const { bin, cluster, options } = place;
  const version = /\d+/.exec(run(path.join(bin, "postgres"), ["--version"], options))?.[0];
  const owner = options.uid ?? process.getuid?.();
  const prepared = path.join(tmpdir(), `reconcile-prepared-pg${version}-${owner}-${name}`);
  if (!existsSync(prepared)) {
    const first = initialized(newPlace());
    let filled = false;
    const server = await serve(first, () => {
      try {
        if (filled) renameSync(first.cluster, prepared);
      } catch (error) {
        // Another test file may have been faster.
        if (!existsSync(prepared)) throw error;
      }
    });
    try {
      await prepare(server);
      filled = true;
    } finally {
      await server.stop();
    }
  }
  run("cp", ["-Rp", prepared, cluster], options);
  return serve(place);
}

type Place = ReturnType<typeof newPlace>;

/** PostgreSQL refuses to run as root, so root lends it the user `postgres` (or nobody). */
function newPlace() {
  const bin = postgresBinaries();
  if (!bin) throw new Error(postgresMissing);
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-pg-"));
  const user = process.getuid?.() === 0 ? systemUser() : undefined;
  if (user) chownSync(folder, user.uid, user.gid);
  const options = { cwd: folder, ...user, env: { ...process.env, LC_ALL: "C" } };
  return { bin, folder, cluster: path.join(folder, "cluster"), options };
}

function initialized(place: Place): Place {
  run(
    path.join(place.bin, "initdb"),
    ["-D", place.cluster, "-U", "test", "-A", "trust", "-E", "UTF8", "--no-sync"],
    place.options,
  );
  return place;
}

/** @param stopped called once the server has ended, before its folder is removed */
async function serve(
  { bin, folder, cluster, options }: Place,
  stopped = () => {},
): Promise<PostgresServer> {
  const port = await freePort();
  const server = spawn(
    path.join(bin, "postgres"),
    [
      "-D",
      cluster,
      "-p",
      String(port),
      "-k",
      folder,
      "-c",
      "listen_addresses=127.0.0.1",
      "-c",
      "fsync=off",
    ],
    { ...options, stdio: ["ignore", "ignore", "pipe"] },
  );
  await ready(server, "ready to accept connections");
  const urlOf = (name: string): string => `postgresql://test@127.0.0.1:${port}/${name}`;

  return {
    urlOf,
    createDatabase(name, like) {
      run(
        path.join(bin, "createdb"),
        ["-h", "127.0.0.1", "-p", String(port), "-U", "test", ...(like ? ["-T", like] : []), name],
        options,
      );
      return urlOf(name);
    },
    structure: (name) =>
      run(
        path.join(bin, "pg_dump"),
        [
          "-h",
          "127.0.0.1",
          "-p",
          String(port),
          "-U",
          "test",
          "--schema-only",
          "--exclude-table=_prisma_migrations",
          name,
        ],
        options,
      ),
    sql: (name, statements) =>
      run(path.join(bin, "psql"), ["-XAtq", "-c", statements, urlOf(name)], options).trim(),
    async stop() {
      // "Fast" shutdown: ends the sessions that are still open.
      server.kill("SIGINT");
      await once(server, "exit");
      stopped();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function run(
  command: string,
  args: string[],
  options: { cwd: string; uid?: number; gid?: number },
): string {
  const result = spawnSync(command, args, { ...options, encoding: "utf8" });
  if (result.status !== 0)
    throw new Error(`${command} failed: ${result.stderr || result.error?.message || ""}`);
  return result.stdout;
}

export function systemUser(): { uid: number; gid: number } {
  for (const name of ["postgres", "nobody"]) {
    const [uid, gid] = ["-u", "-g"].map((flag) =>
      spawnSync("id", [flag, name], { encoding: "utf8" }),
    );
    if (uid?.status === 0 && gid?.status === 0)
      return { uid: Number(uid.stdout), gid: Number(gid.stdout) };
  }
  throw new Error("PostgreSQL does not run as root, and there is no other user to lend it.");
}
