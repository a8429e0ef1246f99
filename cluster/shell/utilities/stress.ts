/** The load generators of the images `polinux/stress` and `vish/stress`, which the Kubernetes documentation uses. */
import { parseQuantity } from "@reconcile/api";
import type { Usage } from "@/cluster/basics/usage";
import { CommandError, NotSimulated, numberOf, parseOptions, type Call } from "../process";
import { millisecondsOf } from "./wrappers";

interface Load {
  readonly usage: Usage;
  readonly greeting: string;
  /** In ms. */
  readonly duration: number;
}

function countOf(text: string | undefined = "0"): number {
  if (!/^\d{1,6}$/.test(text)) throw new CommandError(`invalid number '${text}'`);
  return Number(text);
}

/** `150M` is 150 MiB. */
function bytesOf(text: string): number {
  const [, digits, unit = ""] = /^(\d{1,15})([bkmg]?)b?$/i.exec(text) ?? [];
  if (!digits) throw new CommandError(`invalid size '${text}'`);
  return Number(digits) * 1_024 ** "bkmg".indexOf(unit.toLowerCase());
}

/** `stress --vm 1 --vm-bytes 150M`. Each worker keeps a core busy, unless `--vm-hang` lets it rest. */
function classicLoad(args: readonly string[]): Load {
  const { options } = parseOptions(args, "c|cpu= m|vm= vm-bytes= vm-hang= vm-keep t|timeout=");
  const last = (name: string) => options.get(name)?.at(-1);
  const cpu = countOf(last("c"));
  const vm = countOf(last("m"));
  if (cpu + vm === 0)
    throw new CommandError("usage: stress [--cpu N] [--vm N --vm-bytes SIZE] [--timeout TIME]");
  return {
    usage: {
      memory: vm * bytesOf(last("vm-bytes") ?? "256M"),
      cpu: 1_000 * (options.has("vm-hang") ? cpu : cpu + vm),
    },
    greeting: `stress: info: [1] dispatching hogs: ${cpu} cpu, 0 io, ${vm} vm, 0 hdd`,
    duration: millisecondsOf(last("t") ?? "0") || Infinity,
  };
}

const goFlag = /^--?(cpus|mem-total|mem-alloc-size|mem-alloc-sleep)(?:=(.*))?$/;

/** `stress -cpus 2 -mem-total 500Mi`. It allocates one piece after each pause, up to the total. */
function steppedLoad(args: readonly string[]): Load {
  const flags = new Map<string, string | undefined>();
  for (const rest = [...args]; rest.length > 0;) {
    const word = rest.shift()!;
    const [, name, value] = goFlag.exec(word) ?? [];
    if (!name) throw new NotSimulated(`option ${word}`);
    flags.set(name, value ?? rest.shift());
  }
  const sizeOf = (text: string) => {
    if (!/^\d{1,15}([kMGT]|[KMGT]i)?$/.test(text)) throw new CommandError(`invalid size '${text}'`);
    return parseQuantity(text).value();
  };
  const total = flags.get("mem-total") ?? "0";
  const piece = flags.get("mem-alloc-size") ?? "4Ki";
  const pause = flags.get("mem-alloc-sleep") ?? "1ms";
  const ms = pause.endsWith("ms") ? numberOf(pause.slice(0, -2)) : millisecondsOf(pause);
  const cpus = countOf(flags.get("cpus"));
  const maxGrowth = sizeOf(total);
  const leak = maxGrowth > 0 ? (1_000 * sizeOf(piece)) / Math.max(ms, 1) : 0;
  return {
    usage: { cpu: 1_000 * cpus, leak, maxGrowth },
    greeting: `Allocating "${total}" memory, in "${piece}" chunks, with a ${pause} sleep between allocations`,
    duration: Infinity,
  };
}

export async function stress({ args, cgroup, stdout, sleep, spend }: Call): Promise<void> {
  if (!cgroup) throw new CommandError("run it in a container, with kubectl run or kubectl exec");
  const read = args.some((word) => goFlag.test(word)) ? steppedLoad : classicLoad;
  const { usage, greeting, duration } = read(args);
  stdout(`${greeting}\n`);
  // The kernel looks at all of the node's containers for each new consumer, so a loop of these must be slow.
  spend(2_000);
  const consumer = cgroup.add(usage);
  try {
    await sleep(duration);
  } finally {
    cgroup.remove(consumer);
  }
  stdout(`stress: info: [1] successful run completed in ${Math.round(duration / 1_000)}s\n`);
}
