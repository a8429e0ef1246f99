/** systemctl, journalctl and the commands that turn a machine off. As with kubeadm, the only units are the kubelet and containerd. */
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { JournalLine } from "@/cluster/live/flight-recorder";
import { logText } from "@/cluster/live/machines/component-log";
import { podNameOf, staticPodsOf } from "@/cluster/live/machines/layout";
import { manifestDirectory } from "@/cluster/live/machines/machines";
import type { Call } from "@/cluster/shell/process";
import { printLines, type MachineCommand, type Remote } from "./machine-command";
import { resetNetwork } from "./network";

const descriptions = new Map([
  ["kubelet", "kubelet: The Kubernetes Node Agent"],
  ["containerd", "containerd container runtime"],
]);

/** @param exitCode systemctl's for a unit that doesn't exist */
function unitOf(word: string, { live, machine, sh }: Remote, exitCode: number): string {
  const name = word.replace(/\.service$/, "");
  if (descriptions.has(name)) return name;
  const pod = staticPodsOf(live.cluster, machine).find(({ component, process }) =>
    [component, process].includes(name),
  );
  const advice = pod
    ? ` ${pod.component} is a static pod: the kubelet runs it while ${manifestDirectory}/${pod.component}.yaml exists. See crictl ps -a.`
    : "";
  throw new sh.CommandError(`Unit ${name}.service could not be found.${advice}`, exitCode);
}

const isActive = (unit: string, { live, machine }: Remote) =>
  unit !== "kubelet" || live.machines.hasKubelet(machine);

/** The lines of a unit's journal, oldest first. */
function journalOf(unit: string, { live, machine }: Remote): JournalLine[] {
  const { cluster, recorder, machines } = live;
  const entry = (program: string, time: number, text: string) => ({
    time,
    text: `${timestamp(time)} ${machine} ${program}: ${text}`,
  });
  const containerLines = staticPodsOf(cluster, machine).flatMap((pod) =>
    (recorder.runs.get(pod.process) ?? []).flatMap(({ startedAt, finishedAt, exitCode }) => {
      const containerLabel = `container ${pod.component} of pod kube-system/${podNameOf(pod)}`;
      const exit = {
        time: finishedAt ?? 0,
        text: `warn ${containerLabel} exited with code ${exitCode}`,
      };
      return [
        { time: startedAt, text: `info started ${containerLabel}` },
        ...(exitCode ? [exit] : []),
      ];
    }),
  );
  const kubeletLines = (unit === "kubelet" ? (recorder.runs.get(machine) ?? []) : []).flatMap(
    ({ lines }) => lines,
  );
  return [
    ...(unit === "kubelet" ? machines.journalOf(machine) : []).map(({ time, text }) =>
      entry("systemd[1]", time, text),
    ),
    ...[...containerLines, ...kubeletLines].map((line) =>
      entry(unit, line.time, logText(unit, line)),
    ),
  ].sort((a, b) => a.time - b.time);
}

function printStatus(call: Call, unit: string, remote: Remote): void {
  const isUp = isActive(unit, remote);
  const log = journalOf(unit, remote).slice(-10);
  printLines(call, [
    `${isUp ? "●" : "○"} ${unit}.service - ${descriptions.get(unit)}`,
    `     Loaded: loaded (/usr/lib/systemd/system/${unit}.service; enabled; preset: enabled)`,
    `     Active: ${isUp ? "active (running)" : "inactive (dead)"}`,
    "",
    ...log.map(({ text }) => text),
  ]);
}

const turnOff =
  (reboots: boolean): MachineCommand =>
  (call, remote) => {
    const { live, machine, sh } = remote;
    if (call.args.length > 0) throw new sh.NotSimulated(call.args.join(" "));
    live.machines.powerOff(
      machine,
      remote.origin,
      reboots ? () => resetNetwork(remote) : undefined,
    );
  };

const systemctl: MachineCommand = (call, remote) => {
  const { live, machine, sh } = remote;
  const { options, operands } = sh.parseOptions(call.args, "no-pager l|full q|quiet failed");
  const [verb = "list-units", ...names] = operands;
  if (verb === "daemon-reload") return;
  if (verb === "reboot" || verb === "poweroff")
    return turnOff(verb === "reboot")({ ...call, args: names }, remote);
  if (verb === "list-units") {
    const rows = [...descriptions].flatMap(([unit, text]) =>
      isActive(unit, remote) && !options.has("failed")
        ? `${`${unit}.service`.padEnd(18)} loaded active running ${text}`
        : [],
    );
    return printLines(call, ["UNIT               LOAD   ACTIVE SUB     DESCRIPTION", ...rows]);
  }
  if (!["status", "is-active", "start", "stop", "restart"].includes(verb))
    throw new sh.NotSimulated(`systemctl ${verb}`);
  if (names.length === 0)
    throw new sh.CommandError(`Too few arguments. Name a unit: systemctl ${verb} kubelet`);
  const isQuery = verb === "status" || verb === "is-active";
  const units = names.map((name) => unitOf(name, remote, isQuery ? 4 : 5));
  for (const unit of units) {
    if (verb === "status") printStatus(call, unit, remote);
    else if (isQuery) {
      if (!options.has("q")) printLines(call, [isActive(unit, remote) ? "active" : "inactive"]);
    } else if (unit === "kubelet") {
      if (verb !== "start") live.machines.stopKubelet(machine, remote.origin);
      if (verb !== "stop") live.machines.startKubelet(machine);
      // containerd is always up, and its containers would survive a restart.
    } else if (verb === "stop") throw new sh.NotSimulated("systemctl stop containerd");
  }
  // systemctl exits with 3 if a unit is not active.
  return isQuery && !units.every((unit) => isActive(unit, remote)) ? 3 : 0;
};

/** `--since` as a virtual time: `5 min ago` or `-5m`. */
function sinceOf(text: string | undefined, { live, sh }: Remote): number {
  if (text === undefined) return 0;
  const [, count, unit] = /^-?(\d+) ?([smh])[a-z]*(?: ago)?$/.exec(text) ?? [];
  if (!unit) throw new sh.NotSimulated(`--since "${text}" (use "5 min ago")`);
  return live.sim.now - Number(count) * 1_000 * 60 ** "smh".indexOf(unit);
}

const journalctl: MachineCommand = async (call, remote) => {
  const { options, operands } = remote.sh.parseOptions(
    call.args,
    "u|unit= n|lines= S|since= f|follow r|reverse e|pager-end x|catalog l|full no-pager",
  );
  if (operands.length > 0) throw new remote.sh.NotSimulated(`journalctl ${operands[0]}`);
  const units = (options.get("u") ?? ["kubelet"]).map((name) => unitOf(name, remote, 1));
  const since = sinceOf(options.get("S")?.at(-1), remote);
  const read = () =>
    units
      .flatMap((unit) => journalOf(unit, remote))
      .sort((a, b) => a.time - b.time)
      .flatMap(({ time, text }) => (time >= since ? text : []));
  const [count = options.has("f") ? "10" : undefined] = options.get("n") ?? [];
  let entries = read();
  const shown = entries.slice(count ? Math.max(0, entries.length - remote.sh.numberOf(count)) : 0);
  if (options.has("r")) shown.reverse();
  printLines(call, entries.length > 0 ? shown : ["-- No entries --"]);
  while (options.has("f") && remote.live.machines.isOn(remote.machine)) {
    await call.sleep(1_000);
    const previousEntries = new Set(entries);
    entries = read();
    call.spend(entries.length);
    printLines(
      call,
      entries.filter((line) => !previousEntries.has(line)),
    );
  }
};

const shutdown: MachineCommand = (call, remote) => {
  const { options, operands } = remote.sh.parseOptions(call.args, "r|reboot h P|poweroff");
  if (!/^(now|\+?0)$/.test(operands.join(" ")))
    throw new remote.sh.NotSimulated('a shutdown at any time but "now"');
  return turnOff(options.has("r"))({ ...call, args: [] }, remote);
};

export const systemdCommands: Readonly<Record<string, MachineCommand>> = {
  systemctl,
  journalctl,
  shutdown,
  reboot: turnOff(true),
  poweroff: turnOff(false),
};
