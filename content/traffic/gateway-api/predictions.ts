import {
  evenRolls,
  newRoute,
  newServices,
  newSnapshot,
  responseTo,
  tally,
} from "@/labs/gateway-api/public/predictions";
import { compile, proxy } from "@/labs/gateway-api/solution";

/** The responses to 100 requests, for a rule with the weights 3 and 1 whose second Service does not exist. */
export function missingCanary(): string[] {
  const routes = [newRoute("shop/web", ["/ -> stable*3 canary*1"])];
  const snapshot = newSnapshot({ routes, services: newServices("shop/stable") });
  const table = compile.compile(snapshot.gateways[0]!, snapshot);
  const counts = tally(evenRolls(100).map((roll) => responseTo(proxy, table, "a/", roll)));
  return [`stable: ${counts["shop/stable"]} requests`, `status 500: ${counts[500]} requests`];
}
