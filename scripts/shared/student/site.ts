import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import * as z from "zod";
import { readText } from "@/lib/files";
import { version } from "@/package.json";
import { type Reply, send, createUnreachableError } from "./network";
import { message, Refusal } from "./messages";

const loginSchema = z.object({ site: z.url(), token: z.string() });
export type Login = z.infer<typeof loginSchema>;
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
export function savedLogin(): Login | undefined {
  try {
    return loginSchema.parse(JSON.parse(readText(loginFile()) ?? ""));
  } catch {
    return undefined;
  }
}

export function saveLogin(login: Login): void {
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

/** The token has expired, or does not open the route. */
export class TokenRefused extends Refusal {}

/** Calls the site's API, with POST if there is a body. */
export async function ask<Answer>(
  { site, token }: Login,
  route: string,
  body?: object,
): Promise<Answer> {
  const url = new URL(site + route);
  const headers = {
    authorization: `Bearer ${token}`,
    "content-type": "application/json",
    // Installed commands outlive a site's updates, so a later site must be able to tell their release.
    "user-agent": `reconcile/${version}`,
  };
  const reply = await send(url, headers, body && JSON.stringify(body));
  const answer = parseJson(reply.body);
  if (reply.status >= 200 && reply.status < 300 && answer) return answer as Answer;
  if (reply.status === 401) throw new TokenRefused(message("expired", { site }));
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
  return new Refusal(message("notReconcile", { site, status }));
}
