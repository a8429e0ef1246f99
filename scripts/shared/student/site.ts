import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import * as z from "zod";
import { commandsProtocol } from "@/lib/config/student-package";
import type { Text } from "@/lib/contract/text";
import { readText } from "@/lib/files";
import { version } from "@/package.json";
import { type Reply, send, createUnreachableError } from "./network";
import { message, Refusal } from "./messages";

/** A guest has no token. A static site has only guests, and its URL may have a path. */
const connectionSchema = z.object({
  site: z.url(),
  token: z.string().optional(),
  isStatic: z.boolean().optional(),
});
export type Connection = z.infer<typeof connectionSchema>;
export type Login = Connection & { readonly token: string };
const problemSchema = z.object({ message: z.object({ en: z.string(), zh: z.string() }) });

function loginFile(): string {
  const { XDG_CONFIG_HOME, APPDATA } = process.env;
  return path.join(
    XDG_CONFIG_HOME || APPDATA || path.join(homedir(), ".config"),
    "reconcile",
    "login.json",
  );
}

/** A damaged file counts as none: signing in again replaces it. */
export function savedConnection(): Connection | undefined {
  try {
    return connectionSchema.parse(JSON.parse(readText(loginFile()) ?? ""));
  } catch {
    return undefined;
  }
}

export function savedLogin(): Login | undefined {
  const { site, token } = savedConnection() ?? {};
  return site && token ? { site, token } : undefined;
}

/** Throws a refusal that says how to sign in, or that the site has no accounts. */
export function requireLogin(): Login {
  const login = savedLogin();
  if (login) return login;

  throw new Refusal(describeMissingLogin());
}

export function describeMissingLogin(): Text {
  const connection = savedConnection();
  if (!connection) return message("notSignedIn");

  return message(connection.isStatic ? "staticSite" : "needsAccount", { site: connection.site });
}

export function saveLogin(login: Connection): void {
  mkdirSync(path.dirname(loginFile()), { recursive: true, mode: 0o700 });
  writeFileSync(loginFile(), JSON.stringify(login), { mode: 0o600 });
}

export function forgetLogin(): void {
  rmSync(loginFile(), { force: true });
}

/** People paste the address of whichever page they have open. */
export function siteOf(address: string): string {
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address))
    throw new Refusal(message("badAddress", { address }));
  return new URL(address).origin;
}

/** The token is missing, has expired, or does not open the route. */
export class TokenRefused extends Refusal {}

/** The site responded, but does not have the route. */
export class UnknownRoute extends Refusal {}

interface AskOptions {
  /** It is sent with POST, or with PUT if there is a revision. */
  readonly body?: object | undefined;
  /** The revision that the body is to replace. */
  readonly revision?: number;
  /** How long the site may be silent. */
  readonly patienceMs?: number | undefined;
}

/** Requests JSON from the site. */
export async function ask<Answer>(
  { site, token }: Connection,
  route: string,
  { body, revision, patienceMs }: AskOptions = {},
): Promise<Answer> {
  const url = new URL(site + route);
  const headers = {
    ...(token && { authorization: `Bearer ${token}` }),
    ...(revision !== undefined && { "if-match": `"${revision}"` }),
    "content-type": "application/json",
    "user-agent": `reconcile/${version} protocol/${commandsProtocol}`,
  };
  const reply = await send(url, headers, body && JSON.stringify(body), patienceMs);
  const answer = parseJson(reply.body);
  if (reply.status >= 200 && reply.status < 300 && answer) return answer as Answer;

  // A mission's route gives its reason as plain text, in the language of its path.
  const isReason = reply.isPlainText && [401, 403].includes(reply.status);
  if (isReason && /^\/\w+\/missions\//.test(route))
    throw new Refusal({ en: reply.body, zh: reply.body });

  // Outside its API, a private site sends a guest to its sign-in page.
  if (reply.status === 401 || /^\/\w+\/sign-in\?/.test(reply.location ?? ""))
    throw new TokenRefused(message(token ? "expired" : "privateSite", { site }));
  const problem = problemSchema.safeParse(answer).data;
  throw problem ? new Refusal(problem.message) : foreignReply(site, reply);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Explains a response that came from something between the student and the site. */
function foreignReply(site: string, { status, location, proxy }: Reply): Refusal {
  const reason = `HTTP ${status}`;
  if (proxy && status === 407)
    return createUnreachableError(site, reason, "adviceProxyPassword", proxy);
  if (proxy && (status === 403 || status >= 500))
    return createUnreachableError(site, reason, "adviceProxy", proxy);
  if (status >= 500) return createUnreachableError(site, reason, "adviceRestarting");
  if (status === 413) return new Refusal(message("tooLargeForProxy", { site }));
  const other = location && URL.canParse(location, site) ? new URL(location, site).origin : site;
  if (other !== site) return new Refusal(message("redirected", { site, other }));
  return new UnknownRoute(message("notReconcile", { site, status }));
}
