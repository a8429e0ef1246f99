import { keyOf, type Firewall, type Isolation, type RuleSet } from "./firewall";

/** Updates the firewall to the wanted entries. Packets can arrive between any two writes. */
export function update(firewall: Firewall, wanted: RuleSet): void {
  // This first attempt clears the firewall, and fills it again. Run the tests to see the gap.
  const current = firewall.list();
  for (const entry of current.isolated) firewall.release(entry);
  for (const rule of current.rules) firewall.removeRule(rule);
  for (const entry of wanted.isolated) firewall.isolate(entry);
  for (const rule of wanted.rules) firewall.addRule(rule);
}
