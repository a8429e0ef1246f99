import type { LiveCluster } from "@/cluster/live/live-cluster";
import { manifestDirectory } from "@/cluster/live/machines/machines";
import type { Call, Command, Host } from "@/cluster/shell/process";
import { ExplainedError } from "@/cluster/basics/explained-error";
import type { Tool, ToolContext } from "../tool";
import { crictl } from "./crictl";
import { logIn } from "./login";
import type { MachineCommand, Remote } from "./machine-command";
import { networkCommands } from "./network";
import { nft } from "./nft";
import { systemdCommands } from "./systemd";

const machineCommands: Readonly<Record<string, MachineCommand>> = {
  ...systemdCommands,
  ...networkCommands,
  crictl,
  nft,
  // The user is root already.
  sudo(call, { sh }) {
    const { operands } = sh.parseOptions(call.args, "i s E n", true);
    return operands.length > 0 ? call.run(operands) : 0;
  },
};

const machinesOf = ({ machines: { names } }: LiveCluster) =>
  names.slice(0, 20).join(", ") + (names.length > 20 ? ", …" : "");

/** The commands that only a machine has, which the terminal answers with advice. */
export const onMachinesOnly = (live: LiveCluster): [string, Command][] =>
  Object.keys(machineCommands)
    .filter((name) => name !== "crictl")
    .map((name) => [
      name,
      ({ terminal }) => {
        const advice = {
          en: `this terminal is not one of the cluster's machines. Run "ssh MACHINE ${name} …" with one of: ${machinesOf(live)}`,
          zh: `这个终端不是集群中的机器。请运行 ssh MACHINE ${name} …，可选的机器有：${machinesOf(live)}`,
        };
        throw new live.shellModule.CommandError(advice[terminal!.locale], 127);
      },
    ]);

/** A machine has the terminal's commands and its own, and its own files. */
function hostOf(remote: Remote, { clock, network, terminal, oldBehaviors }: Call): Host {
  const { live, machine, sh } = remote;
  const manifests = live.machines.manifestsOf(machine, remote.origin, (path) => {
    throw new sh.NotSimulated(`a new or changed static pod (${manifestDirectory}${path})`);
  });
  const wrappedCommands = Object.entries(machineCommands).map(([name, run]): [string, Command] => [
    name,
    (call) => {
      if (!live.machines.isOn(machine))
        throw new sh.CommandError(`Connection to ${machine} closed by remote host.`, 255);
      // Whatever a command breaks or repairs on a machine is a fault, which it changes before it waits for anything.
      const { changes } = live.faults;
      const stdout = (text: string) => {
        remote.onOutput(text);
        call.stdout(text);
      };
      const result = run({ ...call, stdout }, remote);
      if (live.faults.changes !== changes) terminal?.onChange?.();
      return result;
    },
  ]);
  return {
    hostname: machine,
    clock,
    network,
    random: live.sim.random,
    workingDir: "/root",
    oldBehaviors,
    files: new sh.FileSystem(
      [
        { path: "", files: live.cluster.cloud.machineFiles(machine), isReadOnly: false },
        { path: manifestDirectory, files: manifests, isReadOnly: false },
      ],
      terminal?.onChange,
    ),
    env: new Map(Object.entries({ HOME: "/root", USER: "root" })),
    terminal: {
      ...terminal!,
      jobs: undefined,
      commands: new Map([...terminal!.commands, ...wrappedCommands]),
    },
  };
}

function connect(destination: string | undefined, context: ToolContext): Remote {
  const { live, origin, onOutput } = context;
  const host = destination?.replace(/^.*@/, "") ?? "";
  const machine = live.machines.resolve(host);
  const reason = host
    ? `ssh: Could not resolve hostname ${host}.`
    : "usage: ssh MACHINE [COMMAND].";
  if (!machine) {
    throw new ExplainedError({
      en: `${reason} The machines are: ${machinesOf(live)}`,
      zh: `${reason} 可选的机器有：${machinesOf(live)}`,
    });
  }
  if (!live.machines.isOn(machine))
    throw new Error(`ssh: connect to host ${host} port 22: No route to host`);
  return { live, machine, origin, onOutput, sh: live.shellModule };
}

async function run(args: readonly string[], context: ToolContext): Promise<number> {
  const { live, call, keyboard } = context;
  const sh = live.shellModule;
  const { operands } = sh.parseOptions(args, "t T q n A o= l= i=", true);
  const [destination, ...words] = operands;
  if (words[0] === "--") words.shift();
  const remote = connect(destination, context);
  const host = hostOf(remote, call);
  if (words.length === 0 && keyboard) return logIn(remote, host, call, keyboard);
  const state = new sh.ShellState(host.env, host.workingDir);
  const { readLine, stdout, stderr, isTerminal, signals } = call;
  // As with real ssh, the remote shell parses the words again.
  return sh.runLine(
    words.join(" ") || "bash -s",
    host,
    state,
    { readLine, stdout, stderr, isTerminal },
    signals,
  );
}

export const ssh: Tool = {
  help: {
    "MACHINE [COMMAND]": {
      en: "Use a machine's systemctl, journalctl, crictl, ip, iptables, nft and reboot",
      zh: "登录机器，使用 systemctl、journalctl、crictl、ip、iptables、nft 和 reboot",
    },
  },
  complete: (before, { machines }) =>
    before.length === 0 ? machines.names : before.length === 1 ? Object.keys(machineCommands) : [],
  run,
};
