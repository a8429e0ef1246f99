import { keyOf, type Firewall, type Isolation, type RuleSet } from "./firewall";

/**
 * Updates the firewall to the wanted entries. Packets can arrive between any two writes, so the
 * order of the writes matters.
 */
export function update(firewall: Firewall, wanted: RuleSet): void {
  // Read the current entries from the firewall, because an earlier agent or a failed write may have
  // left some behind.
  const current = firewall.list();
  // Add the new rules first, and remove the old ones last. Rules only allow traffic, so in between,
  // the firewall allows everything that either set allows. Isolation changes during that time. A
  // failed write throws, which skips the later steps.
  for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);
  for (const entry of without(wanted.isolated, current.isolated)) firewall.isolate(entry);
  for (const entry of without(current.isolated, wanted.isolated)) firewall.release(entry);
  for (const rule of without(current.rules, wanted.rules)) firewall.removeRule(rule);
}

function without<T extends Isolation>(entries: readonly T[], others: readonly T[]): T[] {
  const keys = new Set(others.map(keyOf));
  return entries.filter((entry) => !keys.has(keyOf(entry)));
}
