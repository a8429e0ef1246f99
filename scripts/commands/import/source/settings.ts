/** Reads other tools' settings. They come from strangers, so any value may have any type. */
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { parse as parseToml } from "smol-toml";
import { decodeFile } from "@/lib/i18n/decode";
import { editableYaml, parseTyped } from "@/lib/yaml/document";
import { Refusal } from "../messages";

export type Settings = Readonly<Record<string, unknown>>;

export function isSettings(value: unknown): value is Settings {
  const isObject = typeof value === "object" && value !== null;
  return isObject && !Array.isArray(value) && !(value instanceof Date);
}

/** The value below these keys. As in Hugo, the case of a key does not matter. */
export function getSetting(value: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce((outer, key) => {
    if (!isSettings(outer)) return undefined;
    if (Object.hasOwn(outer, key)) return outer[key];
    return Object.entries(outer).find(([name]) => name.toLowerCase() === key.toLowerCase())?.[1];
  }, value);
}

/** A single value as text. Undefined for a list, a mapping or an empty text. */
export function textAt(value: unknown, ...keys: readonly string[]): string | undefined {
  const found = getSetting(value, ...keys);
  if (found instanceof Date) return found.toISOString();
  const isSingle = ["string", "number", "boolean"].includes(typeof found);
  return (isSingle && String(found).trim()) || undefined;
}

export function numberAt(value: unknown, ...keys: readonly string[]): number | undefined {
  const number = Number.parseFloat(textAt(value, ...keys) ?? "");
  return Number.isFinite(number) ? number : undefined;
}

/** A single value counts as a list of one. */
export function listAt(value: unknown, ...keys: readonly string[]): unknown[] {
  return [getSetting(value, ...keys) ?? []].flat();
}

export function textsAt(value: unknown, ...keys: readonly string[]): string[] {
  return listAt(value, ...keys).flatMap((each) => textAt(each) ?? []);
}

export function entriesAt(value: unknown, ...keys: readonly string[]): [string, unknown][] {
  const found = getSetting(value, ...keys);
  return isSettings(found) ? Object.entries(found) : [];
}

export const isOn = (value: unknown): boolean => /^(?:true|yes|on|1)$/i.test(textAt(value) ?? "");
export const isOff = (value: unknown): boolean => /^(?:false|no|off|0)$/i.test(textAt(value) ?? "");

/** YAML's values stay text, so that a version `1.30` keeps its zero. Undefined if it is invalid. */
export function parseSettings(source: string, format: "yaml" | "toml"): unknown {
  try {
    return parseOrThrow(source, format);
  } catch {
    return undefined;
  }
}

function parseOrThrow(source: string, format: "yaml" | "toml"): unknown {
  if (format === "toml") return parseToml(source, { integersAsBigInt: "asNeeded" });
  const document = editableYaml(source);
  // Jekyll's settings often end with `---`, and only their first document counts.
  const error = document.errors.find(({ code }) => code !== "MULTIPLE_DOCS");
  if (error) {
    const line = source.slice(0, error.pos[0]).split("\n").length;
    throw Object.assign(error, { line });
  }
  const withoutNull = (_key: unknown, value: unknown) =>
    value === "null" || value === "~" ? null : value;
  return document.toJS({ reviver: withoutNull, maxAliasCount: 10_000 }) ?? {};
}

/** YAML as a site's code gets it, with numbers and booleans. Undefined if it is invalid. */
export function parseData(source: string): unknown {
  try {
    const { document, errors } = parseTyped(source);
    return errors.length > 0 ? undefined : document.toJS();
  } catch {
    return undefined;
  }
}

export function kindOf(...parts: string[]): "file" | "folder" | undefined {
  try {
    const stat = statSync(path.join(...parts));
    return stat.isFile() ? "file" : stat.isDirectory() ? "folder" : undefined;
  } catch {
    return undefined;
  }
}

/** The first of these files that the folder has. */
export function firstFile(folder: string, names: readonly string[]): string | undefined {
  return names.map((name) => path.join(folder, name)).find((file) => kindOf(file) === "file");
}

/** A file's text with \n line endings. It is empty if the file cannot be read. */
export function textOfFile(file: string | undefined): string {
  try {
    const isFile = file !== undefined && kindOf(file) === "file";
    return (isFile && decodeFile(readFileSync(file))?.text.replace(/\r\n?/g, "\n")) || "";
  } catch {
    return "";
  }
}

/** The parsers of MkDocs, Jekyll and Hugo need no indent inside brackets or quotes, and no space before a comment. */
const lacksSpace = /^(?:Flow .* sufficiently indented|Missing closing|Comments must be separated)/;

/** Adds the spaces that YAML 1.2 requires. Returns the source if it is invalid for another reason. */
function addMissingSpaces(source: string): string {
  const spaces = " ".repeat(80);
  let text = source;
  let repairedUntil = -1;
  for (;;) {
    const error = editableYaml(text).errors.find(({ code }) => code !== "MULTIPLE_DOCS");
    if (!error) return text;
    const offset = text.length - text.slice(error.pos[0]).trimStart().length;
    if (!lacksSpace.test(error.message) || offset <= repairedUntil) return source;
    text = text.slice(0, offset) + spaces + text.slice(offset);
    repairedUntil = offset + spaces.length;
  }
}

function parseFile(file: string | undefined): unknown {
  const text = textOfFile(file);
  if (file?.endsWith(".toml")) return parseOrThrow(text, "toml");
  const yaml = file?.endsWith(".json") ? text.replaceAll("\t", " ") : text;
  return parseOrThrow(addMissingSpaces(yaml), "yaml");
}

/** Reads TOML, YAML or JSON. A missing file has no settings, and an invalid one is undefined. */
export function readSettings(file: string | undefined): unknown {
  try {
    return parseFile(file);
  } catch {
    return undefined;
  }
}

/**
 * Reads settings that may hide pages.
 * @throws Refusal if they are invalid, because those pages would then be published
 */
export function readHidingSettings(file: string | undefined): unknown {
  try {
    return parseFile(file);
  } catch (error) {
    const { message, line = 1 } = error as Error & { line?: number };
    throw new Refusal((messages) => messages.invalidSettings(`${file}:${line}: ${message}`));
  }
}
