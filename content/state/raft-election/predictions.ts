import { rejoin, Trio, type Name } from "@/labs/raft-election/public/predictions";

/** n3 is down. The server with the longer log campaigns first, and then the other one. */
export function longerOrLater(): string[] {
  const logs = { n1: [1, 1, 1, 1, 1], n2: [1, 2] };
  const trio = new Trio({ logs });
  trio.sim.process("n3").crash();
  for (const name of ["n1", "n2"] as const) trio.server(name).becomeFollower(2, null);
  const campaign = (name: Name) => {
    trio.campaign(name);
    return `${name} campaigns in term ${trio.term(name)}: ${trio.leaders.includes(name) ? "elected" : "refused"}`;
  };
  return [campaign("n1"), campaign("n2"), `leader: ${trio.leaders.join(" ")}`];
}

export async function followerReturns(): Promise<string[]> {
  const { before, after } = await rejoin.outcome();
  const line = ({ name, role, currentTerm }: (typeof before)[number]) =>
    `${name}: ${role}, term ${currentTerm}`;
  return [...before.map(line), "heal", line(after[0]!)];
}
