import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { root } from "@/scripts/launcher/root.mjs";
import { copyCommandLine } from "@/tests/helpers/launcher";

/** A host's settings, which the export must neither use nor contain. */
export const secrets = {
  NEXTAUTH_SECRET: "session-secret-of-a-running-site-0123456789",
  GRADE_SECRET: "grade-secret-of-a-running-site-0123456789",
  DATABASE_URL: "file:database-of-a-running-site.db",
};

interface Exported {
  readonly folder: string;
  readonly warnings: string;
  readonly summary: string;
}

/**
 * Runs `reconcile export` in `home`, from a copy of the launcher that has no build tools, as in the
 * installed package. Resolves to the export's folder and what the command printed.
 */
export async function exportCourse(
  home: string,
  env: Readonly<Record<string, string>> = {},
): Promise<Exported> {
  const installed = path.join(home, "node_modules", "reconcile");
  mkdirSync(installed, { recursive: true });
  copyCommandLine(installed);
  for (const file of ["LICENSE", "NOTICE"])
    cpSync(path.join(root, file), path.join(installed, file));
  const built = readdirSync(path.join(root, "build")).filter((name) => !/^tools$|\./.test(name));
  for (const folder of [".next", "content", "labs", ...built.map((name) => `build/${name}`)])
    symlinkSync(path.join(root, folder), path.join(installed, folder), "junction");
  const settings = Object.entries(secrets).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(path.join(home, ".env"), settings.join(""), { mode: 0o600 });
  return runExport(installed, home, env);
}

/** Runs this checkout's `reconcile export` in a course's folder. */
export function exportOwnCourse(
  course: string,
  env: Readonly<Record<string, string>>,
): Promise<Exported> {
  return runExport(root, course, env);
}

async function runExport(
  platform: string,
  cwd: string,
  env: Readonly<Record<string, string>>,
): Promise<Exported> {
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    [path.join(platform, "scripts", "reconcile.mjs"), "export", "--url", "https://example.org/k8s"],
    { cwd, env: { ...process.env, ...env, NODE_NO_WARNINGS: "1" } },
  );
  return { folder: path.join(cwd, "out"), warnings: stderr, summary: stdout };
}
