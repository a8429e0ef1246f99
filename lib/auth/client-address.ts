import { environment } from "@/lib/config";

/**
 * The client's IP address. Behind a trusted proxy, it is the entry that the proxy appended to
 * X-Forwarded-For. Otherwise it is the connection's, because lib/server drops the client's own
 * header. Nothing relies on it alone.
 */
export function clientAddress(
  headers: Headers,
  trustProxy = environment().TRUST_PROXY === "1",
): string {
  const entries = (headers.get("x-forwarded-for") ?? "")
    .split(",")
    .map((entry) => entry.trim())
    .filter(Boolean);
  return (trustProxy ? entries.at(-1) : entries[0]) ?? "unknown";
}
