/**
 * Remembers which of a host's addresses has answered. Node tries them in turn, so a dead first one
 * would otherwise delay every request by the time that ./slow-handshakes.ts allows.
 */
import dns from "node:dns";
import type { LookupFunction } from "node:net";

const lastAddresses = new Map<string, string | undefined>();

export function rememberAddress(hostname: string, address: string | undefined): void {
  lastAddresses.set(hostname, address);
}

/** Like `dns.lookup`, but lists the remembered address first, if the host still has it. */
export const lookUpLastAddressFirst: LookupFunction = (hostname, options, callback) => {
  dns.lookup(hostname, options, (error, found, family) => {
    if (!Array.isArray(found)) return callback(error, found, family);
    const last = found.filter(({ address }) => address === lastAddresses.get(hostname));
    callback(error, [...new Set([...last, ...found])]);
  });
};
