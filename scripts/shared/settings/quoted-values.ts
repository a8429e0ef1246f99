/**
 * `docker run --env-file` and the list form of Compose's `environment` pass quotes on as part of a
 * value. Reconcile only warns about them, because a running site may rely on the value as it is.
 */
import type { Problem } from "./env-file";
import { isSetting } from "./setting-names";

const insideQuotes = /^\s*(["'`]).*\1\s*$/s;

const folderAdvice =
  "So they are part of the folder's path too. If the site has used that folder, stop the site and move its files before you remove them.";

const adviceBySetting: Readonly<Record<string, string>> = {
  DATA_DIR: folderAdvice,
  BACKUP_DIR: folderAdvice,
  GRADE_SECRET: "If the site has signed grades with this key, keep them. Otherwise remove them.",
  NEXTAUTH_SECRET: "Removing them changes the key, which signs everybody out.",
};

export function findQuotedValues(
  environment: Readonly<Record<string, string | undefined>>,
): Problem[] {
  return Object.entries(environment).flatMap(([name, value = ""]) => {
    if (!isSetting(name) || !insideQuotes.test(value)) return [];

    const advice = adviceBySetting[name] ?? "Remove them where the variable is set.";
    return { message: `The quotes around ${name} are part of its value. ${advice}`, setting: name };
  });
}
