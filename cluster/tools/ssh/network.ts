/**
 * `ip` and `iptables`, for the settings that stand for the fault `cut`. etcd's members have a network of their own, on eth1.
 * Every other connection that can be cut has a firewall rule.
 */
import { addressOf, isControlPlane, staticPodsOf } from "@/cluster/live/machines/layout";
import { printLines, type MachineCommand, type Remote } from "./machine-command";
import { calicoctl, routeLines } from "./routing";

/** A rule that drops TCP packets to a port, and the targets of the faults that it stands for. */
interface Rule {
  readonly chain: string;
  readonly port: string;
  readonly targets: readonly string[];
}

const chains = ["INPUT", "FORWARD", "OUTPUT"];

const isCut = ({ live }: Remote, targets: readonly string[]) =>
  targets.some((target) => live.faults.has("cut", target));

function setCut(
  { live: { faults }, origin }: Remote,
  targets: readonly string[],
  cuts: boolean,
): void {
  for (const target of targets) {
    if (!cuts) faults.end("cut", target);
    else if (!faults.has("cut", target)) faults.begin({ kind: "cut", target }, 0, origin);
  }
}

/** The etcd member on the machine, if etcd is replicated. */
const membersOn = ({ live, machine }: Remote): string[] =>
  staticPodsOf(live.cluster, machine).flatMap(({ component, process }) =>
    component === "etcd" && process !== "etcd" ? process : [],
  );

function possibleRules({ live, machine }: Remote): Rule[] {
  const processes = staticPodsOf(live.cluster, machine).flatMap(({ component, process }) =>
    component === "etcd" ? [] : process,
  );
  const clients = processes.filter((process) => process !== "apiserver");
  return [
    ...(processes.includes("apiserver")
      ? [
          { chain: "INPUT", port: "6443", targets: ["apiserver"] },
          { chain: "OUTPUT", port: "2379", targets: ["etcd"] },
        ]
      : []),
    {
      chain: "OUTPUT",
      port: "6443",
      targets: isControlPlane(machine) ? clients : [machine, ...clients],
    },
  ].filter(({ targets }) => targets.length > 0);
}

/** Neither a link's state nor a rule is saved, so a reboot repairs them. */
export function resetNetwork(remote: Remote): void {
  const targets = possibleRules(remote).flatMap((rule) => rule.targets);
  setCut(remote, [...membersOn(remote), ...targets], false);
}

const specOf = ({ chain, port }: Rule) => `${chain} -p tcp -m tcp --dport ${port} -j DROP`;

function formatChain(chain: string, rules: readonly Rule[], isNumbered: boolean): string[] {
  const number = (text: unknown) => (isNumbered ? String(text).padEnd(5) : "");
  return [
    `Chain ${chain} (policy ACCEPT)`,
    `${number("num")}target     prot opt source               destination`,
    ...rules.map(
      ({ port }, i) =>
        `${number(i + 1)}DROP       tcp  --  0.0.0.0/0            0.0.0.0/0            tcp dpt:${port}`,
    ),
  ];
}

const iptables: MachineCommand = (call, remote) => {
  const { sh } = remote;
  const { options, operands } = sh.parseOptions(
    call.args,
    "L|list S|list-rules F|flush A|append I|insert D|delete C|check n|numeric v|verbose w|wait line-numbers t|table= p|protocol= m|match= dport|destination-port= j|jump=",
  );
  const option = (name: string) => options.get(name)?.at(-1);
  if ((option("t") ?? "filter") !== "filter") throw new sh.NotSimulated(`the table ${option("t")}`);

  const [chain, position] = operands;
  if (chain && !chains.includes(chain))
    throw new sh.CommandError("No chain/target/match by that name.");
  const selectedChains = chain ? [chain] : chains;

  const candidateRules = possibleRules(remote);
  const active = candidateRules.filter(
    (rule) => selectedChains.includes(rule.chain) && isCut(remote, rule.targets),
  );

  if (options.has("S")) {
    return printLines(call, [
      ...selectedChains.map((name) => `-P ${name} ACCEPT`),
      ...active.map((rule) => `-A ${specOf(rule)}`),
    ]);
  }

  if (options.has("L")) {
    const listOf = (name: string) =>
      formatChain(
        name,
        active.filter((rule) => rule.chain === name),
        options.has("line-numbers"),
      );
    return printLines(call, selectedChains.flatMap((name) => ["", ...listOf(name)]).slice(1));
  }

  if (options.has("F")) {
    return setCut(
      remote,
      active.flatMap((rule) => rule.targets),
      false,
    );
  }

  if (!chain || !["A", "I", "D", "C"].some((action) => options.has(action)))
    throw new sh.CommandError("no command specified. List the rules with iptables -S", 2);
  const isDescribed = (rule: Rule) =>
    rule.chain === chain &&
    rule.port === option("dport") &&
    option("p") === "tcp" &&
    option("j") === "DROP";
  if (options.has("A") || options.has("I")) {
    const rule = candidateRules.find(isDescribed);
    if (rule) return setCut(remote, rule.targets, true);
    // A list of the possible rules would give a mission's faulty rule away.
    throw new sh.NotSimulated(
      "this rule (use -p tcp --dport PORT -j DROP on a connection of the control plane or a kubelet)",
    );
  }

  const rule = position ? active[Number(position) - 1] : active.find(isDescribed);
  if (!rule) {
    throw new sh.CommandError(
      position
        ? "Index of deletion too big."
        : "Bad rule (does a matching rule exist in that chain?).",
    );
  }
  if (options.has("D")) setCut(remote, rule.targets, false);
};

const ip: MachineCommand = (call, remote) => {
  const { live, machine, sh } = remote;
  const isBrief = call.args.some((word) => /^--?br(ief)?$/.test(word));
  const [object = "", verb = "show", ...rest] = call.args.filter(
    (word) => !/^(--?br(ief)?|-c|-4|dev)$/.test(word),
  );

  const isListing = /^(s|sh|show|list|ls)$/.test(verb);
  if (object !== "" && "route".startsWith(object) && isListing && rest.length === 0)
    return printLines(call, routeLines(remote));
  const showsAddresses = object !== "" && "address".startsWith(object);
  const isLink = object !== "" && "link".startsWith(object);
  const setsLinkState =
    isLink && verb === "set" && rest.length === 2 && /^(up|down)$/.test(rest[1]!);
  if (!setsLinkState && !((isLink || showsAddresses) && isListing && rest.length < 2)) {
    throw new sh.NotSimulated(
      `ip ${call.args.join(" ")} (use ip link, ip addr, ip route or ip link set)`,
    );
  }

  const members = membersOn(remote);
  const links = [
    { name: "lo", address: "127.0.0.1/8", isUp: true },
    { name: "eth0", address: `${addressOf(live.cluster, machine)}/16`, isUp: true },
    ...members.map(() => ({
      name: "eth1",
      address: `172.16.0.${machine.slice(2)}/24`,
      isUp: !isCut(remote, members),
    })),
  ];
  const [device, state] = rest;
  if (device && !links.some(({ name }) => name === device))
    throw new sh.CommandError(`Cannot find device "${device}"`);

  if (setsLinkState) {
    if (device === "eth1") return setCut(remote, members, state === "down");
    if (state === "down")
      throw new sh.NotSimulated(`taking down ${device}, which would lock you out,`);
    return;
  }

  for (const [i, { name, address, isUp }] of links.entries()) {
    if (device && device !== name) continue;
    const isLoopback = name === "lo";
    const flags = `<${isLoopback ? "LOOPBACK" : "BROADCAST,MULTICAST"}${isUp ? ",UP,LOWER_UP" : ""}>`;
    const linkState = isLoopback ? "UNKNOWN" : isUp ? "UP" : "DOWN";
    printLines(
      call,
      isBrief
        ? [`${name.padEnd(17)}${linkState.padEnd(15)}${showsAddresses ? address : flags}`]
        : [
            `${i + 1}: ${name}: ${flags} mtu ${isLoopback ? 65536 : 1500} state ${linkState}`,
            ...(name === "eth1" ? ["    alias etcd network"] : []),
            ...(showsAddresses ? [`    inet ${address}`] : []),
          ],
    );
  }
};

export const networkCommands: Readonly<Record<string, MachineCommand>> = {
  calicoctl,
  ip,
  iptables,
};
