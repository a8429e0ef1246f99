import { endpoint, headless, negative, slice, zoneOf } from "@/labs/dns/public/predictions";
import { answer } from "@/labs/dns/solution/zone";

/** The addresses of a headless Service with three pods, of which the second is not ready. */
export function headlessAddresses(): string[] {
  const pods = slice(
    endpoint("10.244.1.2", true),
    endpoint("10.244.2.7", false),
    endpoint("10.244.3.4", true),
  );
  const name = "db.shop.svc.cluster.local.";
  const { answers } = answer({ name, type: "A" }, zoneOf({ "shop/db": headless(pods) }));
  return [...answers.map(({ data }) => `${name}  A  ${data}`), `addresses: ${answers.length}`];
}

export async function firstSuccess(): Promise<string> {
  return `first address after ${await negative.outcome({ limit: 30 })} s`;
}
