import { lstatSync, readFileSync } from "node:fs";
import path from "node:path";
import type { Text } from "@/lib/contract/text";
import { writeFileAtomic } from "@/lib/files";
import { type Locale, locales } from "@/lib/i18n/locales";
import * as tutor from "@/lib/i18n/messages/tutor";
import { tutorFile } from "@/lib/student-folder/lab-files";

/**
 * Asks the student's coding agent to act as a tutor. An existing file is replaced only if it is our
 * own text, unedited, so that it follows a change of language.
 * @returns false if the student has a file of their own, which is left alone
 */
export function writeTutorFile(folder: string, labTitle: Text, locale: Locale): boolean {
  const file = path.join(folder, tutorFile);
  const textIn = (language: Locale) => tutor[language](labTitle[language]);
  // A symbolic link to another agent's instructions is the student's, even if its target is missing.
  const entry = lstatSync(file, { throwIfNoEntry: false });
  const isOurs =
    entry?.isFile() &&
    locales.some((each) => readFileSync(file, "utf8").replaceAll("\r\n", "\n") === textIn(each));
  if (entry && !isOurs) return false;
  writeFileAtomic(file, textIn(locale));
  return true;
}
