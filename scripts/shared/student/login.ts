/** `reconcile login` connects the commands to a site, with an account's token or as a guest. */
import { createInterface } from "node:readline";
import { siteIndexName } from "@/lib/config/student-package";
import type { SiteIndex } from "@/lib/contract/site-index";
import { locales } from "@/lib/i18n/locales";
import type { Progress } from "./commands";
import { message, Refusal } from "./messages";
import {
  ask,
  type Connection,
  savedLogin,
  saveLogin,
  siteOf,
  TokenRefused,
  UnknownRoute,
} from "./site";
import type { Terminal } from "./terminal";

export async function login(terminal: Terminal, address: string): Promise<void> {
  const guest = await connectAsGuest(address);
  if (guest?.isStatic) return continueAsGuest(terminal, guest);

  const site = siteOf(address);
  const page = `${site}/${terminal.lang}/settings#terminal`;
  process.stderr.write(message(guest ? "askTokenOrGuest" : "askToken", { page })[terminal.lang]);
  const typed = await readLine();
  if (typed === "" && guest && savedLogin()?.site !== site) return continueAsGuest(terminal, guest);

  // An empty line must not sign a student out.
  const token = typed === "" && guest ? savedLogin()?.token : typed;
  if (!token || !/^[\w.-]+$/.test(token)) throw new Refusal(message("badToken", { page }));

  const { viewer } = await ask<Progress>({ site, token }, "/api/progress");
  saveLogin({ site, token });
  terminal.say(message("signedIn", { site, name: viewer.name }));
}

function continueAsGuest(terminal: Terminal, guest: Connection): void {
  saveLogin(guest);
  terminal.say(message("asGuest", { site: guest.site }));
}

/** Returns undefined if the input has ended. */
async function readLine(): Promise<string | undefined> {
  const lines = createInterface({ input: process.stdin });
  const { value } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return (value as string | undefined)?.trim();
}

/** Returns undefined if the site is private. */
async function connectAsGuest(address: string): Promise<Connection | undefined> {
  for (const site of listPossibleRoots(address)) {
    try {
      const { isStatic } = await ask<SiteIndex>({ site }, `/${siteIndexName}`);
      return { site, isStatic };
    } catch (error) {
      if (!(error instanceof UnknownRoute || error instanceof TokenRefused)) throw error;
    }
  }
  return undefined;
}

/** A static site may be in any folder. The path of each of its pages continues with a language. */
function listPossibleRoots(address: string): Set<string> {
  const origin = siteOf(address);
  const segments = new URL(address).pathname
    .split("/")
    .filter((segment) => segment !== "" && segment !== "index.html");
  const language = segments.findLastIndex((segment) => locales.some((each) => each === segment));

  const lengths = language < 0 ? [segments.length, 0] : [language, segments.length, 0];
  return new Set(lengths.map((length) => [origin, ...segments.slice(0, length)].join("/")));
}
