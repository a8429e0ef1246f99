/** Students' commands stay installed while the site is updated, and may be unable to run its labs. */
import { commandsProtocol, studentPackageName } from "@/lib/config/student-package";
import { fill } from "@/lib/i18n/fill";
import { en, zh } from "@/lib/i18n/messages/errors";
import { Problem } from "@/lib/i18n/problem";
import { absoluteUrl } from "./public-url";

type Asked = Pick<Request, "url" | "headers">;

/** The protocol that a request from the commands names, or 0 for none. Undefined for any other client. */
function readProtocol({ headers }: Asked): number | undefined {
  const agent = headers.get("user-agent") ?? "";
  if (agent.startsWith("reconcile/")) return Number(/ protocol\/(\d+)/.exec(agent)?.[1] ?? 0);

  // Commands that don't name themselves send a token, and no user agent or our HTTP client's default.
  const hasToken = headers.get("authorization")?.startsWith("Bearer ");
  return hasToken && /^(?:Reconcile \(.*)?$/.test(agent) ? 0 : undefined;
}

/** The response that tells outdated commands where the new ones are. Undefined if the request may pass. */
export function refuseOutdatedCommands(request: Asked, pathname: string): Response | undefined {
  const protocol = pathname.startsWith("/api/") ? readProtocol(request) : undefined;
  if (protocol === undefined || protocol >= commandsProtocol) return undefined;

  const values = { url: absoluteUrl(`/${studentPackageName}`, request), file: studentPackageName };
  const { code, status } = new Problem("commands-outdated");
  const message = { en: fill(en[code], values), zh: fill(zh[code], values) };
  return Response.json({ code, message }, { status, headers: { "cache-control": "no-store" } });
}
