import type { Service } from "@reconcile/api";
import type { DNSRecord, DNSResponse, Question } from "./messages";
import { fullyQualified, parseName, type Zone } from "./names";

/**
 * Answers a question about the cluster's zone (CoreDNS, plugin/kubernetes). SRV and PTR records
 * and IPv6 addresses are left out.
 */
export function answer({ name, type }: Question, zone: Zone): DNSResponse {
  const records = recordsAt(name, zone);
  if (records) {
    // A CNAME record answers a query of any type.
    const answers = records.filter((one) => one.type === type || one.type === "CNAME");
    return { rcode: "NOERROR", answers, ttl: zone.ttl };
  }
  // Until the caches have synced, a name that is missing from them may still exist.
  if (!zone.hasSynced()) return { rcode: "SERVFAIL", answers: [], ttl: 0 };
  return { rcode: "NXDOMAIN", answers: [], ttl: zone.ttl };
}

/** The records of all types that a name has, or `undefined` if the name does not exist. */
function recordsAt(name: string, zone: Zone): DNSRecord[] | undefined {
  const parsed = parseName(name, zone.domain);
  if (!parsed) return undefined;
  if (parsed.kind === "top") return [];
  if (!zone.hasNamespace(parsed.namespace)) return undefined;
  if (parsed.kind === "namespace") return [];
  if (parsed.kind === "pod") return [{ name, type: "A", data: parsed.address }];

  const service = zone.service(parsed.namespace, parsed.service);
  if (!service) return undefined;
  const { type, clusterIP, externalName } = service.spec ?? {};
  if (type === "ExternalName" && !parsed.hostname)
    return [{ name, type: "CNAME", data: fullyQualified(externalName!) }];
  if (clusterIP && clusterIP !== "None" && !parsed.hostname)
    return [{ name, type: "A", data: clusterIP }];
  const addresses = readyAddresses(service, parsed.hostname, zone);
  return addresses.length > 0 ? addresses.map((data) => ({ name, type: "A", data })) : undefined;
}

/** The addresses of a Service's ready endpoints, or of those that have this hostname. */
function readyAddresses(service: Service, hostname: string | undefined, zone: Zone): string[] {
  // A set removes duplicates, because an endpoint that moves between slices is in both for a while.
  const found = new Set<string>();
  for (const slice of zone.slicesOf(service)) {
    if (slice.addressType !== "IPv4") continue;
    for (const endpoint of slice.endpoints ?? []) {
      if (endpoint.conditions?.ready === false) continue;
      for (const address of endpoint.addresses) {
        const own = endpoint.hostname ?? address.replaceAll(".", "-");
        if (!hostname || hostname === own) found.add(address);
      }
    }
  }
  return [...found];
}
