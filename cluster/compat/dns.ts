// Courses for release 0.3 import this module. The cluster looks names up with ../dns/name-service.ts.
import { directZone, searchZone } from "@/cluster/kubernetes/dns/lookups";
import { dnsParts } from "@/cluster/kubernetes/dns/parts";
import type { DNSAnswer, DNSRecords, Resolver } from "@/cluster/basics/protocols/dns";

export * from "@/cluster/basics/protocols/dns";

/** Tries a name as it is and under each search domain. */
export function search(
  name: string,
  resolver: Resolver,
  records: DNSRecords,
): DNSAnswer | undefined {
  const zone = directZone(records, () => true);
  return searchZone(dnsParts, name, resolver, zone);
}
