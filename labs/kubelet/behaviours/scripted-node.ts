import { RpcError, type ContainerConfig, type Pod, type PodSandboxConfig } from "@reconcile/api";
import type { Calls } from "@/lib/grader/harness/api";
import type { Simulation } from "@/lib/sim";
import { passedOn } from "@/labs/world/rejections";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { wrapped } from "@/labs/world/wrapped";
import { frozen } from "@/labs/world/testing/given";
import { registry } from "./node";
import { ScriptedRuntime } from "./scripted-runtime";
import type { Context, Modules } from "./student";

type Services = Parameters<Modules["sync_pod"]["syncPod"]>[3];
type Status = Parameters<Modules["sync_pod"]["syncPod"]>[1];
type Actions = Parameters<Modules["sync_pod"]["syncPod"]>[2];

const criStates = {
  created: "CONTAINER_CREATED",
  running: "CONTAINER_RUNNING",
  exited: "CONTAINER_EXITED",
  unknown: "CONTAINER_UNKNOWN",
} as const;

export const noActions: Actions = {
  killPod: false,
  createSandbox: false,
  sandboxId: "sandbox-0",
  attempt: 0,
  initContainersToStart: [],
  containersToStart: [],
  ephemeralContainersToStart: [],
  containersToKill: [],
};

/**
 * A node without real containers, so that a test can hand the student's code any status. Each call that changes
 * its runtime takes a second, and the image `missing:1` cannot be pulled.
 */
export class ScriptedNode {
  readonly sim: Simulation;
  readonly backOff: Services["backOff"];
  /** The calls in the order in which they began: `0 s: stopContainer app`. */
  readonly begun: string[] = [];
  /** The timeout in ms that each container was stopped with, by its name. */
  readonly timeouts: Record<string, number> = {};
  #pending = 0;
  readonly #t: Context;
  readonly #calls: Calls | undefined;

  constructor(t: Context, calls?: Calls) {
    this.sim = t.sim();
    this.sim.spawn("containerd", () => ({ start() {} }));
    this.#calls = calls;
    this.#t = t;
    this.backOff = new t.student.restarts.CrashLoopBackOff(this.sim.clock);
  }

  /** The node's services, with a runtime that holds the sandboxes and containers of this status. */
  services(pod: Pod, { sandboxes, containers }: Status): Services {
    const { images, pod_config, start_error } = this.#t.student;
    const { clock } = this.sim;
    const runtime = new ScriptedRuntime();
    for (const { id, attempt, state, ip } of sandboxes) {
      runtime.putSandbox(id, pod_config.sandboxConfigOf(pod, attempt), {
        state: state === "ready" ? "SANDBOX_READY" : "SANDBOX_NOTREADY",
        network: { ip },
      });
    }
    for (const { id, name, image, restartCount, sandboxId, state, ...rest } of containers) {
      runtime.putContainer(id, pod_config.containerConfigOf(pod, { name, image }, restartCount), {
        ...rest,
        podSandboxId: sandboxId,
        state: criStates[state],
      });
    }
    const manager = new images.ImageManager({ clock, images: new CriRuntime(clock, registry) });
    manager.ensureImageExists = async (_pod, { image }) => {
      if (image === "missing:1") throw new start_error.StartError("ErrImagePull", "not found");
    };
    return {
      clock,
      runtime: wrapped(runtime, (name, args, run) => this.#call(name, args, run)),
      images: manager,
      backOff: this.backOff,
    };
  }

  syncPod(pod: Pod, status: Status, actions: Actions) {
    return this.#t.student.sync_pod.syncPod(
      frozen(pod),
      frozen(status),
      frozen(actions),
      this.services(pod, status),
    );
  }

  /** Runs the student's function, and says how it ended. */
  run(
    action: () => Promise<unknown>,
  ): Promise<"succeeds" | "fails" | "returns while a call is still running"> {
    return this.sim.drive(async () => {
      try {
        await action();
      } catch (error) {
        if (passedOn(error, RpcError)) return "fails";
        throw error;
      }
      return this.#pending === 0 ? "succeeds" : "returns while a call is still running";
    });
  }

  async #call(name: string, args: readonly unknown[], run: () => Promise<unknown>) {
    if (/^list|Status$/.test(name)) return run();
    const target = targetOf(name, args);
    if (name === "stopContainer") this.timeouts[target] = args[1] as number;
    const call = `${name} ${target}`;
    this.sim.note(call);
    this.begun.push(`${this.sim.now / 1_000} s: ${call}`);
    const fails = this.#calls?.next(`runtime.${name}`) !== undefined;
    this.#pending++;
    await this.sim.clock.sleep(1_000);
    this.#pending--;
    if (fails) throw new RpcError("UNAVAILABLE", "the runtime is restarting");
    return run();
  }
}

/** Describes the target of a call: `app, attempt 1, in sandbox-0`. */
function targetOf(call: string, [first, second]: readonly unknown[]): string {
  if (call === "runPodSandbox") return `attempt ${(first as PodSandboxConfig).metadata.attempt}`;
  if (call !== "createContainer") return String(first).replace(/^id-/, "");
  const { name, attempt } = (second as ContainerConfig).metadata;
  return `${name}, attempt ${attempt}, in ${first}`;
}
