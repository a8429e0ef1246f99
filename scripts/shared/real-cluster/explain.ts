import { StatusError } from "@reconcile/api";
import { ConnectionError } from "@/labs/world/http/client";
import type { Text } from "@/lib/contract/text";
import type { Connection } from "./kubeconfig";
import { message } from "./messages";
import { CredentialsError } from "./transport";

/** Turns a failed request into advice. Undefined for other errors. */
export function explain(error: unknown, connection: Connection): Text | undefined {
  const { file, context, server, config } = connection;
  if (!(error instanceof Error)) return undefined;
  const values = { file, context, server, reason: error.message };
  if (error instanceof CredentialsError) return message("badCredentials", values);
  if (error instanceof StatusError) {
    if (error.status.code === 401) return message("unauthorized", values);
    return message(error.status.code === 403 ? "forbidden" : "requestFailed", values);
  }
  if (!(error instanceof ConnectionError)) return undefined;
  const code = (error.cause as NodeJS.ErrnoException | undefined)?.code ?? "";
  // A TLS alert comes from the server, so it is about the client's certificate.
  if (/ALERT.*(CERT|UNKNOWN_CA)/.test(code)) return message("unauthorized", values);
  if (/CERT|UNABLE_TO_VERIFY|INVALID_CA/.test(code)) return message("untrusted", values);
  const proxyUrl = config.getCurrentCluster()?.proxyUrl;
  if (!proxyUrl || !URL.canParse(proxyUrl)) return message("unreachable", values);
  // The whole URL may contain a password.
  const { protocol, host } = new URL(proxyUrl);
  return message("unreachableByProxy", { ...values, proxy: `${protocol}//${host}` });
}
