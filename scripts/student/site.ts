import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import path from "node:path";
import * as z from "zod";
import { readText } from "@/lib/grader/publish/files";
import { message, Refusal } from "./words";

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

/** Calls the site's API, with POST if there is a body. */
export async function ask<Answer>(
  { site, token }: Login,
  route: string,
  body?: object,
): Promise<Answer> {
  const response = await fetch(site + route, {
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
    redirect: "manual",
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  }).catch((error: Error) => {
    const reason = (error.cause as NodeJS.ErrnoException | undefined)?.code ?? error.message;
    throw new Refusal(message("unreachable", { site, reason }));
  });
  const answer: unknown = await response.json().catch(() => undefined);
  if (response.ok && answer) return answer as Answer;
  const { status } = response;
  if (status === 401) throw new Refusal(message("expired", { site }));
  throw new Refusal(
    problemSchema.safeParse(answer).data?.message ??
      (status >= 500
        ? message("unreachable", { site, reason: `HTTP ${status}` })
        : message("notReconcile", { site, status })),
  );
}
