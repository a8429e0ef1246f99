/** Reads a site's `.env`, and finds every setting that may not take effect as its host intended. */
import { existsSync } from "node:fs";
import path from "node:path";
import { NotUtf8Error } from "@/lib/contract/utf8";
import { readUtf8 } from "@/lib/files";
import { type Entry, parseEnvFile, type Problem } from "./env-file";
import { findQuotedValues } from "./quoted-values";
import {
  isForAnotherProgram,
  isSecuritySetting,
  isSetting,
  settingKnownAs,
  settingSpelledLike,
} from "./setting-names";

export type SettingProblem = Problem & { readonly source: string };
type Variables = Readonly<Record<string, string | undefined>>;

const environmentSource = "The environment";

/** Notepad adds `.txt`, and other Next.js sites read the other two. */
const filesNotRead = [".env.txt", ".env.local", ".env.production"];

/** Values that keep people out. Losing one of them goes unnoticed, since the site still works. */
const isRestrictive: Readonly<Record<string, (value: string) => boolean>> = {
  REGISTRATION: (value) => value === "closed",
  REGISTRATION_DOMAINS: (value) => value !== "",
  HOST: (value) => !["", "0.0.0.0", "::"].includes(value),
};

/**
 * @param environment wins over the folder's `.env`
 * @returns `values` are those of the file
 */
export function readSettings(
  folder: string,
  environment: Variables,
): { values: Record<string, string>; problems: SettingProblem[] } {
  const file = path.join(folder, ".env");
  const { entries, problems } = read(file);
  const values = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
  const effectiveValues = { ...values, ...environment };
  for (const entry of entries) {
    const problem = isSetting(entry.name)
      ? checkOverridden(entry, entries, environment)
      : checkUnknownName(entry, effectiveValues);
    if (problem) problems.push({ line: entry.line, ...problem });
  }
  problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  return {
    values,
    problems: [
      ...problems.map((problem) => ({ ...problem, source: file })),
      ...misspelledVariables(environment, values, effectiveValues),
      ...findQuotedValues(environment).map((problem) => ({
        ...problem,
        source: environmentSource,
      })),
      ...filesNotRead.flatMap((name) => misplacedFile(path.join(folder, name), effectiveValues)),
    ],
  };
}

export function describe({ source, line, message }: SettingProblem): string {
  return `${source}${line ? `, line ${line}` : ""}: ${message}`;
}

function read(file: string): { entries: Entry[]; problems: Problem[]; garbled?: Problem } {
  try {
    return parseEnvFile(readUtf8(file));
  } catch (error) {
    if (error instanceof NotUtf8Error) {
      const message =
        "This line is not UTF-8. Open the file in the encoding it was saved in (GBK, UTF-16, …) and save it as UTF-8. Retype any line that PowerShell's >> has appended.";
      const garbled = { line: error.line, message, fatal: true };
      return { entries: [], problems: [garbled], garbled };
    }

    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") return { entries: [], problems: [] };
    if (!code) throw error;
    const message = `The file can't be read (${code}). Make it a file that this user may read.`;
    return { entries: [], problems: [{ message, fatal: true }] };
  }
}

function checkOverridden(
  { name, value }: Entry,
  entries: Entry[],
  environment: Variables,
): Problem | undefined {
  const last = entries.findLast((entry) => entry.name === name)!;
  if (last.value !== value) {
    return {
      message: `${name} is set again on line ${last.line}, to another value, and the last one counts. Remove one of them.`,
      setting: name,
      fatal: Boolean(isRestrictive[name]?.(value)) && !isRestrictive[name]?.(last.value),
    };
  }
  if (isSecuritySetting(name) && (environment[name] ?? value) !== value) {
    return {
      message: `This line has no effect, because the environment sets ${name} to ${environment[name] ? "another" : "an empty"} value.`,
    };
  }
  return undefined;
}

function checkUnknownName({ name, value }: Entry, effectiveValues: Variables): Problem | undefined {
  const misspelled = settingSpelledLike(name);
  if (!misspelled && isForAnotherProgram(name)) return undefined;
  const setting = misspelled ?? settingKnownAs(name);
  if (!setting) return { message: `${name} is not a setting of Reconcile.` };
  // Other names may be meant for another program. One that is about sign-up is too risky to pass over.
  const meant = misspelled !== undefined || isAboutSignUp(setting);
  return {
    message: `${name} is not a setting of Reconcile. Did you mean ${setting}?`,
    setting,
    fatal: meant && isSecuritySetting(setting) && !isHarmlessLoss(setting, value, effectiveValues),
  };
}

/** In a container the file has already become the environment, which also holds variables of other programs. */
function misspelledVariables(
  environment: Variables,
  fromFile: Variables,
  effectiveValues: Variables,
): SettingProblem[] {
  return Object.entries(environment).flatMap(([name, value]) => {
    if (!value || isSetting(name) || name in fromFile) return [];
    const misspelled = settingSpelledLike(name);
    const setting = misspelled ?? settingKnownAs(name);
    const likely = misspelled
      ? misspelled.length > 5 || misspelled === name.toUpperCase()
      : setting && isAboutSignUp(setting);
    if (!setting || !likely || isHarmlessLoss(setting, value, effectiveValues)) return [];
    return {
      source: environmentSource,
      message: `${name} is not a setting of Reconcile. Did you mean ${setting}?`,
      setting,
      fatal: misspelled !== undefined && isAboutSignUp(setting),
    };
  });
}

function misplacedFile(file: string, effectiveValues: Variables): SettingProblem | [] {
  if (!existsSync(file)) return [];
  const { entries, garbled } = read(file);
  if (garbled) return { ...garbled, source: file };

  const lost = entries.filter(({ name }) => isSetting(name) && !effectiveValues[name]);
  if (lost.length === 0) return [];
  const restriction = lost.find(({ name, value }) => isRestrictive[name]?.(value));
  return {
    source: file,
    message: `Settings are read only from .env, so these are not set: ${lost.map(({ name }) => name).join(", ")}. Move them there.`,
    setting: restriction?.name,
    fatal: restriction !== undefined,
  };
}

function isAboutSignUp(setting: string): boolean {
  return setting.startsWith("REGISTRATION");
}

/** Whether a line that was meant to give `setting` this value does no harm by being lost. */
function isHarmlessLoss(setting: string, value: string, effectiveValues: Variables): boolean {
  const actual = effectiveValues[setting] ?? "";
  if (value === "" || value === actual) return true;
  return isRestrictive[setting]?.(actual) ?? actual !== "";
}
