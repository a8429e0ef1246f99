/**
 * `docker run --env-file` and the list form of Compose's `environment` pass quotes on as part of a
 * value. Reconcile only warns about them, because a running site may rely on the value as it is.
 */
import type { Problem } from "./env-file";
import { isSetting } from "./setting-names";

/** `--env-file` also passes on a comment after the value. */
const insideQuotes = /^\s*(["'`]).*\1(\s+#.*)?\s*$/s;

/** The manual tells hosts to set these too, although they are not Reconcile's own. */
const standardVariables = /^((HTTPS?|ALL|NO)_PROXY|TZ|NODE_EXTRA_CA_CERTS)$/i;

const folderAdvice =
  "So they are part of the folder's path too. If the site has used that folder, stop the site and move its files before you remove the quotes.";

const adviceBySetting: Readonly<Record<string, string>> = {
  DATA_DIR: folderAdvice,
  BACKUP_DIR: folderAdvice,
  GRADE_SECRET:
    "If the site has signed grades with this key, keep the quotes. Otherwise remove them.",
  NEXTAUTH_SECRET: "Removing them changes the key, which signs everybody out.",
};

export function findQuotedValues(
  environment: Readonly<Record<string, string | undefined>>,
): Problem[] {
  return Object.entries(environment).flatMap(([name, value = ""]) => {
    const isRead = isSetting(name) || standardVariables.test(name);
    if (!isRead || !insideQuotes.test(value)) return [];

    const advice = adviceBySetting[name] ?? "Remove them where the variable is set.";
    return { message: `The quotes around ${name} are part of its value. ${advice}`, setting: name };
  });
}
