/** `reconcile get`: one lab, with the student's code. */
import { readLanguages } from "@/lib/content/course/languages";
import { manifestFile, writtenLessons } from "@/lib/content/course/manifest";
import { diskFiles } from "@/lib/content/files/files";
import { addBorrowedSources, readLabKit, type LabKit } from "@/lib/content/read/lab-kit";
import { localeAmong, type Locale } from "@/lib/i18n/locales";
import * as portfolio from "@/lib/i18n/messages/portfolio";
import { starterHashes } from "@/lib/site/starter-hashes";
import type { AccountSource } from "@/lib/student-folder/own-code";
import { builtApiTypes, ensureLabsBuilt, hasOwnLabs, readManifest, root } from "../built-labs";
import { describeIgnoredEdits } from "./given-files";
import { updateGoals } from "./goals";
import { checkDestination, writeLab } from "./lab-folder";
import { message, Refusal } from "./messages";
import { updateScripts } from "./npm-scripts";
import { describeUpdate, planCodeUpdate, writeCode } from "./own-code";
import { ask, requireLogin, savedConnection, savedLogin } from "./site";
import type { Terminal } from "./terminal";

/** Where an installation serves its lessons by default. */
const ownSite = "http://localhost:3000";

/** @param wanted the version of the student's code to take, instead of the one that the rule chooses */
export async function get(
  terminal: Terminal,
  lab: string,
  folder: string,
  wanted?: AccountSource,
): Promise<void> {
  const { lang } = terminal;
  const account = wanted ? requireLogin() : savedLogin();

  const kit = await findKit(lab, lang);
  checkDestination(folder, kit);
  const update = await planCodeUpdate(account, folder, kit.manifest, wanted ?? "newer");
  if (wanted && !update.code) {
    const version = portfolio[lang].versions[wanted];
    throw new Refusal(message("noSuchVersion", { lab, version }));
  }

  writeCode(folder, kit, update);
  const notices = writeLab(folder, kit, { site: savedConnection()?.site ?? ownSite });
  const test = updateScripts(folder);
  if (account) await updateGoals(account, folder, lab);

  terminal.say(message("got", { folder, test }));
  for (const notice of notices) terminal.say(notice);
  for (const line of describeUpdate(lab, update, lang)) console.log(line);
  const ignored = describeIgnoredEdits(folder, kit.manifest);
  if (ignored) terminal.say(ignored);
}

/** Takes the lab from the student's site. Without an account, an installation that has labs uses its own. */
async function findKit(lab: string, lang: Locale): Promise<LabKit> {
  const connection = savedConnection();
  if (!connection?.token && hasOwnLabs()) return readOwnKit(lab, lang);
  if (!connection) throw new Refusal(message("notSignedIn"));
  if (connection.isStatic) throw new Refusal(message("staticSite", { site: connection.site }));

  const route = `/api/labs/${encodeURIComponent(lab)}?lang=${lang}`;
  return ask<LabKit>(connection, route);
}

async function readOwnKit(lab: string, lang: Locale): Promise<LabKit> {
  await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
  const manifest = readManifest(lab);
  if (!manifest) throw new Refusal(message("unknownLab", { lab }));

  const files = diskFiles(root);
  const locale = localeAmong(await readLanguages(files), lang);
  // An installation has every solution on its disk.
  const opened = await addBorrowedSources(files, manifest, () => true);
  const kit = await readLabKit(
    files,
    { ...opened, starterHashes: starterHashes(manifest) },
    locale,
  );
  const lessons = writtenLessons((await files.read(manifestFile)) ?? "");
  return { ...kit, lesson: lessons.find(({ labs }) => labs?.includes(lab))?.id };
}
