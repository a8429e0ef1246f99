/**
 * The syntax of `.env`. Well-formed lines get the values that Node's `util.parseEnv` gives them. That function and the dotenv
 * packages skip, join or cut other lines without a word, and report no line numbers, so they can't be used here.
 * No message contains a value: any of them may be a secret.
 */
import {
  holdsSecret,
  isSecuritySetting,
  settingAssignedIn,
  settingKnownAs,
  settingSpelledLike,
} from "./setting-names";

export interface Entry {
  readonly line: number;
  readonly name: string;
  readonly value: string;
}

export interface Problem {
  readonly line?: number;
  readonly message: string;
  readonly setting?: string;
  /** Whether the site must not start, because the value of `setting` is in doubt. */
  readonly fatal?: boolean;
}

/** A value as typed. `after` is the rest of its line, and `unclosed` an opening quote without an end. */
type Value = { raw: string; after: string; quote?: string; unclosed?: string };

const assignment = /^(?:export\s+)?([A-Za-z_][\w.-]{0,62})\s*=(.*)$/s;
const useSingleQuotes = "Put the whole value in single quotes.";

export function parseEnvFile(text: string): { entries: Entry[]; problems: Problem[] } {
  const problems: Problem[] = [];
  if (/\r(?!\r*(\n|$))/.test(text)) {
    problems.push({
      message:
        "Docker Compose doesn't accept CR alone as a line ending. Save the file with LF or CRLF.",
    });
  }

  const lines = text.split(/\r\n?|\n/).map((line) => line.trim());
  const entries: Entry[] = [];
  for (let index = 0; index < lines.length; index++) {
    const typed = lines[index]!;
    if (typed === "" || typed.startsWith("#")) continue;
    const line = index + 1;
    const [, name, rest = ""] = assignment.exec(typed) ?? [];
    if (name === undefined || isEndOfWrappedKey(name, rest)) {
      problems.push({ line, ...describeInvalidLine(typed) });
      continue;
    }
    const parts = splitValue(rest, lines.slice(index + 1));
    index += parts.raw.split("\n").length - 1;
    const value = parts.quote === '"' ? parts.raw.replaceAll("\\n", "\n") : parts.raw;
    entries.push({ line, name, value });
    const problem = findDoubt(name, parts) ?? composeDifference(name, parts);
    if (problem) problems.push({ line, ...problem });
  }
  return { entries, problems };
}

/** The last line of a Base64 key that was wrapped looks like an assignment. */
function isEndOfWrappedKey(name: string, rest: string): boolean {
  return /^=?$/.test(rest) && /[a-z].*[A-Z]/.test(name) && !name.includes("_");
}

function describeInvalidLine(text: string): Problem {
  if (/^(;|\/\/|::|rem\s)/i.test(text))
    return { message: "This line is ignored. Start a comment with #; Docker Compose requires it." };
  // The line's first word, and each word before a separator: `NAME value`, `set NAME=value`, `"NAME": value`.
  const words = text
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .matchAll(/(?<=^\W*(?:export |set |setx )?)\w+|[\p{L}\w]+(?=["'\s]*[:=])/giu);
  const named = [...words].map(([word]) => settingSpelledLike(word) ?? registrationSynonym(word));
  const settingBeforeSeparator = settingSpelledLike(text.split(/[:=：＝]/)[0]!);
  const setting = settingBeforeSeparator ?? named.find(isSecuritySetting) ?? named.find(Boolean);
  if (!setting)
    return { message: "This line is not NAME=value, and is ignored. Start a comment with #." };
  return {
    message: `This line seems to be about ${setting}, but does not set it. Write ${setting}=value, or start the line with # if it is a comment.`,
    setting,
    fatal: isSecuritySetting(setting),
  };
}

function registrationSynonym(word: string): string | undefined {
  const setting = settingKnownAs(word);
  return setting?.startsWith("REGISTRATION") ? setting : undefined;
}

/** Splits what follows the `=` into its quote, the value as typed, and the rest of the line. */
function splitValue(rest: string, followingLines: readonly string[]): Value {
  const text = rest.trimStart();
  const quote = /^["'`]/.exec(text)?.[0];
  if (quote) {
    const inside = [text.slice(1), ...followingLines].join("\n");
    const end = inside.indexOf(quote);
    const raw = inside.slice(0, end);
    const after = inside.slice(end + 1).split("\n")[0]!;
    const spanned = raw.split("\n").slice(1).join("\n");
    // A value may span lines, but a forgotten quote must not swallow the settings below it.
    const swallows = raw.includes("\n") && (!isComment(after) || settingAssignedIn(spanned));
    if (end >= 0 && !swallows) return { quote, raw, after };
  }
  const raw = text.split("#")[0]!.trimEnd();
  return { raw, after: raw === "" ? rest : text.slice(raw.length), unclosed: quote };
}

function isComment(text: string): boolean {
  return /^\s*(#|$)/.test(text);
}

/** Returns a problem if the value that was read may not be the one that was meant. */
function findDoubt(name: string, { quote, raw, after, unclosed }: Value): Problem | undefined {
  const doubt = (message: string, fatal = true, setting = name) => ({
    message,
    setting,
    fatal: fatal && isSecuritySetting(setting),
  });
  const settingOnSameLine = settingAssignedIn(quote ? after.split("#")[0]! : raw);
  if (settingOnSameLine) {
    return doubt(
      `${settingOnSameLine} is not set, because it is on the same line as ${name}. Give it a line of its own.`,
      true,
      isSecuritySetting(settingOnSameLine) ? settingOnSameLine : name,
    );
  }
  if (unclosed) return doubt(`The value of ${name} has no closing ${unclosed}. Add it.`);
  if (raw.includes("\ufffd"))
    return doubt(`The value of ${name} has the broken character �. Type the value again.`);
  if (quote && !isComment(after)) {
    return doubt(
      `The value of ${name} ends at its second ${quote}, and the rest of the line is ignored. Enclose the whole value in a kind of quote that it doesn't contain.`,
      !/^\s*[;,]\s*(#|$)/.test(after),
    );
  }
  if (!quote && after.startsWith("#")) {
    if (name.endsWith("_URL") && (after.includes("@") || /pass(word)?=[^&]*$/.test(raw))) {
      return doubt(
        `The value of ${name} is cut off at a #. In a URL's user name and password, percent-encode special characters: # is %23, / is %2F, ? is %3F, $ is %24.`,
      );
    }
    return doubt(
      `The value of ${name} is cut off at a #, where Docker Compose would read on. If the # belongs to the value, put the value in single quotes. To keep the shorter value, put a space before the #.`,
      holdsSecret(name),
    );
  }
  if (quote === '"' && raw.includes("\\n")) {
    return doubt(
      `In double quotes, the \\n in ${name} is a line break. If you mean a backslash, use single quotes.`,
    );
  }
  if (quote !== "'" && /^(\$\(.*\)|\$\{.*\}|%\w+%)$/.test(raw)) {
    return doubt(
      `${name} is taken literally: commands and variables in .env are not expanded. Write the value itself.`,
    );
  }
  if (!quote && /^[“”‘’＂]/.test(raw))
    return doubt(`The curly quotes are part of the value of ${name}. Use straight quotes.`, false);
  if (name.endsWith("_DIR") && /^(~|%\w+%)/.test(raw))
    return doubt(`~ and %NAME% are not expanded in ${name}. Write the full path.`, false);
  return undefined;
}

/** Compose has a reader of its own for the same file. tests/ops/compose.slow.test.ts compares the two. */
function composeDifference(name: string, { quote, raw, after }: Value): Problem | undefined {
  const differs = (how: string) => ({
    message: `Docker Compose reads ${name} differently: ${how}`,
  });
  if (quote === "`") return differs("it keeps the backticks. Use single quotes.");
  if (raw.includes("\n")) return differs("it keeps the indentation of a value on several lines.");
  if (quote && raw.endsWith("\\"))
    return differs("it takes the last backslash for an escape. Remove it, or the quotes.");
  if (quote !== "'" && /\$[A-Za-z_{$]/.test(raw))
    return differs(`it expands $, and npm start does not. ${useSingleQuotes}`);
  if (quote === '"' && /\\[abcfrtv0$\\]/.test(raw))
    return differs(`it takes a backslash in double quotes for an escape. ${useSingleQuotes}`);
  if (!quote && after.includes("#") && (raw === "" || !/^\s* #/.test(after)))
    return differs("it takes the comment for part of the value. Move it to a line of its own.");
  if (name === "HOST" && !/^([\d.]*|.*:.*)$/.test(raw))
    return differs("it needs an IP address, such as 127.0.0.1.");
  return undefined;
}
