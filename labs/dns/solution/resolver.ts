import type { DNSResponse, Lookup, Question, RecordType, ResolverConfig, Send } from "./messages";

/** The fully qualified names to try for a name, in order (glibc, resolv/res_query.c). */
export function candidates(name: string, { search, ndots }: ResolverConfig): string[] {
  if (name.endsWith(".")) return [name];
  const searched = search.map((domain) => `${name}.${domain}.`);
  const dots = name.split(".").length - 1;
  return dots >= ndots ? [`${name}.`, ...searched] : [...searched, `${name}.`];
}

/**
 * Looks up a name. It gives up after a timeout, whereas glibc would still try the name without a
 * search domain.
 */
export async function resolve(
  name: string,
  type: RecordType,
  config: ResolverConfig,
  send: Send,
): Promise<Lookup> {
  let failure: Lookup = "not-found";
  for (const candidate of candidates(name, config)) {
    const response = await ask({ name: candidate, type }, config, send);
    if (!response) return "timeout";
    if (response.answers.length > 0) return response.answers;
    // After a SERVFAIL, this candidate may exist, so the lookup can no longer report "not-found".
    if (response.rcode === "SERVFAIL") failure = "server-failure";
  }
  return failure;
}

/**
 * Queries the servers in turn until one gives a response other than SERVFAIL. A negative response
 * is final too.
 */
async function ask(
  question: Question,
  { nameservers, attempts }: ResolverConfig,
  send: Send,
): Promise<DNSResponse | undefined> {
  let last: DNSResponse | undefined;
  for (let round = 0; round < attempts; round++) {
    for (const server of nameservers) {
      last = (await send(server, question)) ?? last;
      if (last && last.rcode !== "SERVFAIL") return last;
    }
  }
  return last;
}
