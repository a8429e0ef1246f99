import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type Database, openDatabase } from "@/lib/db/client";
import { OwnServer } from "@/tests/e2e/helpers/own-server";
import { postgresBinaries, postgresMissing, startPostgres } from "@/tests/helpers/postgres";
import { type Crowd, type Person, secret, settle } from "../load/people";

export const root = path.join(import.meta.dirname, "..", "..");
/** The lab that a class has to hand in next. */
export const lab = "workqueue";
/** Lets a site choose its number of graders as it does for a host, unless GRADER_SIZE is set. */
export const defaultGraders = { GRADER_SIZE: process.env.GRADER_SIZE ?? "" };
/** The numbers on the command line. */
export const sizes = process.argv.slice(2).map(Number).filter(Number.isFinite);

process.env.NEXTAUTH_SECRET = process.env.GRADE_SECRET = secret;

export interface Site {
  readonly provider: string;
  readonly db: Database;
  readonly dataDir: string;
  readonly people: readonly Person[];
  /** Starts a process on this database. It is stopped when the measurement ends. */
  start(
    env?: Readonly<Record<string, string>>,
    port?: number,
    checkout?: string,
    launcher?: readonly string[],
  ): Promise<OwnServer>;
}

/** Measures on a new site for each database, or for the one named on the command line. */
export async function onEachSite(
  students: number,
  measure: (site: Site) => Promise<void>,
  crowd: Crowd = { accounts: 0, submissions: 0 },
): Promise<void> {
  const all = ["sqlite", "postgresql"] as const;
  const named = all.filter((provider) => process.argv.includes(provider));
  for (const provider of named.length > 0 ? named : all) {
    console.log(`\n${provider}`);
    if (provider === "postgresql" && !postgresBinaries()) return console.log(postgresMissing);
    const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-bench-"));
    const postgres = provider === "postgresql" ? await startPostgres() : undefined;
    const target = {
      provider,
      url: postgres?.createDatabase("bench") ?? `file:${dataDir}/reconcile.db`,
    };
    const db = openDatabase(target);
    const servers: OwnServer[] = [];
    const start: Site["start"] = async (env, port, checkout, launcher) => {
      const server = await OwnServer.start(
        dataDir,
        port,
        // A site with accounts and no backup would make one at once. backup.ts measures that.
        { DATABASE_URL: target.url, BACKUP_SCHEDULE: "off", ...env },
        checkout,
        launcher,
      );
      servers.push(server);
      return server;
    };
    try {
      await measure({
        provider,
        db,
        dataDir,
        start,
        people: await settle(root, target, students, crowd),
      });
    } finally {
      await Promise.all(servers.map((server) => server.stop()));
      await db.$disconnect();
      await postgres?.stop();
      rmSync(dataDir, { recursive: true, force: true });
    }
  }
}

export async function drained(db: Database): Promise<void> {
  while (
    await db.submission.findFirst({
      where: { status: { in: ["queued", "running"] } },
      select: { id: true },
    })
  )
    await new Promise((resolve) => setTimeout(resolve, 200));
}
