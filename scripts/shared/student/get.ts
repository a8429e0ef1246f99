/** `reconcile get`: one lab, with the student's code. */
import { readLanguages } from "@/lib/content/course/languages";
import { diskFiles } from "@/lib/content/files/files";
import { readLabKit, type LabKit } from "@/lib/content/read/lab-kit";
import { localeAmong, type Locale } from "@/lib/i18n/locales";
import * as portfolio from "@/lib/i18n/messages/portfolio";
import { type AccountSource, describeOthers, describeVersion } from "@/lib/student-folder/own-code";
import { builtApiTypes, ensureLabsBuilt, hasOwnLabs, readManifest, root } from "../built-labs";
import { updateGoals } from "./goals";
import { writeLab } from "./lab-folder";
import { message, Refusal } from "./messages";
import { fetchOwnCode, listDiffering } from "./own-code";
import { ask, requireLogin, savedConnection, savedLogin } from "./site";
import type { Terminal } from "./terminal";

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
  const code = account && (await fetchOwnCode(account, kit.manifest, wanted));
  if (wanted && !code) {
    const version = portfolio[lang].versions[wanted];
    throw new Refusal(message("noSuchVersion", { lab, version }));
  }

  const kept = writeLab(folder, kit, code?.files);
  if (account) await updateGoals(account, folder, lab);
  terminal.say(message("got", { folder }));
  if (!code) {
    if (kept.length > 0) terminal.say(message("kept", { files: kept.join(", ") }));
    else terminal.say(message("fromStarter"));
    return;
  }

  const version = describeVersion(code, lang);
  const files = listDiffering(folder, kit.manifest, code).join(", ");
  terminal.say(message(files ? "keptEdited" : "fromVersion", { version, files }));
  for (const line of describeOthers(lab, code, lang)) console.log(line);
}

/** Takes the lab from the student's site. Without an account, an installation that has labs uses its own. */
async function findKit(lab: string, lang: Locale): Promise<LabKit> {
  const connection = savedConnection();
  if (!connection?.token && hasOwnLabs()) return readOwnKit(lab, lang);
  if (!connection) throw new Refusal(message("notSignedIn"));
  if (connection.isStatic) throw new Refusal(message("staticSite", { site: connection.site }));

  return ask<LabKit>(connection, `/api/labs/${encodeURIComponent(lab)}?lang=${lang}`);
}

async function readOwnKit(lab: string, lang: Locale): Promise<LabKit> {
  await Promise.all([ensureLabsBuilt(), builtApiTypes()]);
  const manifest = readManifest(lab);
  if (!manifest) throw new Refusal(message("unknownLab", { lab }));

  const files = diskFiles(root);
  return readLabKit(files, manifest, localeAmong(await readLanguages(files), lang));
}
