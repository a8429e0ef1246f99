import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Environment } from "@/lib/config";
import { projectRoot, settingsFolder } from "@/lib/config/root";

/** The command that restores a backup, as this site's host has to type it. */
export function restoreCommand({ inPod }: Pick<Environment, "inPod">, file: string): string {
  const argument = /^[\w./-]+$/.test(file) ? file : `"${file}"`;
  const isImage = existsSync(path.join(/* turbopackIgnore: true */ projectRoot(), ".prebuilt"));
  if (isImage) {
    const command = `node scripts/data.mjs restore ${argument}`;
    return inPod ? command : `docker compose run --rm reconcile ${command}`;
  }
  return hasScript("restore")
    ? `npm run restore -- ${argument}`
    : `npx --no-install reconcile restore ${argument}`;
}

/** A checkout and a course have scripts. A folder in which the package was only installed has none. */
function hasScript(name: string): boolean {
  try {
    const file = path.join(/* turbopackIgnore: true */ settingsFolder(), "package.json");
    const { scripts = {} } = JSON.parse(readFileSync(file, "utf8")) as { scripts?: object };
    return name in scripts;
  } catch {
    return false;
  }
}
