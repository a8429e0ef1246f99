import { fail, say } from "../../launcher/output.mjs";
import { root } from "../../launcher/root.mjs";
import { describe, readSettings, type SettingProblem } from "./settings";

/**
 * The settings that select a site's data. Commands such as `backup` stop only for these, so that a
 * mistake in another setting cannot prevent a backup.
 */
export const dataSettings = /^(DATA_DIR|DATABASE_URL|(NEXTAUTH|GRADE)_SECRET)$/;
export const allSettings = /./;

/** Adds `.env` to the environment, whose own values win. Returns what is wrong with the settings. */
export function loadSettings(platform: string = root): SettingProblem[] {
  const { values, problems } = readSettings(process.env.RECONCILE_FOLDER ?? platform, process.env);
  for (const [name, value] of Object.entries(values)) process.env[name] ??= value;
  return problems;
}

/** The settings that Node reads as it starts, before a process could load them from `.env`. */
export function nodeSettings(): Record<string, string | undefined> {
  const { NODE_EXTRA_CA_CERTS, NODE_OPTIONS } = process.env;
  return { NODE_EXTRA_CA_CERTS, NODE_OPTIONS };
}

/** Loads the settings and prints their problems. Exits if a security setting among `relevantSettings` is in doubt. */
export function checkSettings(relevantSettings = allSettings, platform: string = root): void {
  const problems = loadSettings(platform);
  const fatal = problems.filter(
    ({ fatal, setting }) => fatal && (!setting || relevantSettings.test(setting)),
  );
  // The process that started this one has already printed the warnings.
  if (!process.env.RECONCILE_SETTINGS_CHECKED)
    for (const problem of problems) if (!fatal.includes(problem)) say(`! ${describe(problem)}`);
  process.env.RECONCILE_SETTINGS_CHECKED = "1";
  if (fatal.length > 0) {
    fail(
      `Reconcile stopped, because a security setting is in doubt.\n${fatal.map(describe).join("\n")}`,
    );
  }
}
