import {
  CNIError,
  type CNIArgs,
  type CNIPluginConfig,
  type PluginRunner,
  type SharedFolder,
} from "@reconcile/api";
import type { Calls } from "@/lib/grader/harness/api";
import type { Simulation } from "@/lib/sim";
import { MemoryFolder } from "@/labs/world/network/folder";
import { frozen } from "@/labs/world/testing/given";
import type { NetworkConfig } from "../solution/network_config";
import { isRefusal } from "./scene";
import type { Context, Modules } from "./student";

/** One run of a plugin. */
export interface Run {
  /** `ADD bridge`. */
  readonly what: string;
  readonly args: Partial<CNIArgs>;
  readonly config: CNIPluginConfig;
}

/** The network of the specification's examples: its second and third plugin want to be told something by the runtime. */
export const dbnet = frozen<NetworkConfig>({
  name: "dbnet",
  cniVersion: "1.1.0",
  disableCheck: false,
  disableGC: false,
  loadOnlyInlinedPlugins: false,
  plugins: [
    { type: "bridge", bridge: "cni0" },
    { type: "tuning", capabilities: { mac: true }, sysctl: { "net.core.somaxconn": "500" } },
    { type: "portmap", capabilities: { portMappings: true } },
  ],
});

export const web = frozen({ containerID: "web", ifName: "eth0", netns: "/run/netns/web" });

/** A runtime's process with plugins that note how they are called. Each adds its name to the result, so that one sees what went through whom. */
export class ChainScene {
  readonly sim: Simulation;
  readonly runs: Run[] = [];
  /** `ADD tuning` to the code of the error with which it fails. */
  readonly failing = new Map<string, number>();
  /** Whether the plugins leave `cniVersion` out of their results. */
  omitsVersion = false;
  readonly #t: Context;
  readonly #cache: SharedFolder;
  readonly #missing: readonly string[];
  /** The runs of the present call, for the trace. */
  #shown: { what: string; given: string; code: number }[] = [];

  /** `calls` decides which call to the cache fails. */
  constructor(
    t: Context,
    { missing = [], calls }: { missing?: readonly string[]; calls?: Calls } = {},
  ) {
    this.#t = t;
    this.#missing = missing;
    this.sim = t.sim();
    const cache = new MemoryFolder(this.sim.clock);
    this.#cache = calls?.wrap("cache", cache) ?? cache;
  }

  /** The student's runtime, just started: only its cache is from before. */
  runtime(): InstanceType<Modules["runtime"]["NetworkRuntime"]> {
    return new (this.#t.afresh().runtime.NetworkRuntime)(this.#plugins(), this.#cache);
  }

  #plugins(): PluginRunner {
    return {
      has: (type) => !this.#missing.includes(type),
      run: async (command, args, config) => {
        const what = `${command} ${config.type}`;
        const copy = JSON.parse(JSON.stringify({ what, args, config })) as Run;
        this.runs.push(copy);
        this.sim.note(what, copy.config as never);
        await this.sim.clock.sleep(10);
        const code = this.failing.get(what);
        this.#shown.push({ what, given: namesIn(config), code: code ?? 0 });
        this.sim.state("runtime", { runs: this.#shown.map((run) => ({ ...run })) });
        if (code !== undefined) throw new CNIError(code, `${config.type} cannot do that`);
        if (command !== "ADD") return undefined;
        const search = [...(config.prevResult?.dns?.search ?? []), config.type];
        if (this.omitsVersion) return { dns: { search } };
        return { ...config.prevResult, cniVersion: config.cniVersion, dns: { search } };
      },
    };
  }

  /** The runs since the last look, as `ADD bridge`. */
  take(): string[] {
    return this.runs.splice(0).map(({ what }) => what);
  }

  /** The result that each run since the last look was given: the names of the plugins that it went through. */
  takeResults(): string[] {
    return this.runs
      .splice(0)
      .map(({ what, config }) => `${what} ← ${namesIn(config) || "nothing"}`);
  }

  async call<T>(what: string, action: () => Promise<T>): Promise<T> {
    this.#begin(what);
    return this.sim.drive(async () => action(), { maxEvents: 5_000 });
  }

  async fails(what: string, action: () => Promise<unknown>): Promise<"an error" | "no error"> {
    this.#begin(what);
    const settled = await this.sim.settle((async () => action())(), { maxEvents: 5_000 });
    if (settled.kind === "rejected" && !isRefusal(settled.error)) throw settled.error;
    return settled.kind === "resolved" ? "no error" : "an error";
  }
  #begin(what: string): void {
    this.#shown = [];
    this.sim.note(what);
  }
}

/** The plugins through which the result went that a plugin is given; "" if there is none. */
function namesIn({ prevResult }: CNIPluginConfig): string {
  return prevResult?.dns?.search?.join(" ") ?? "";
}
