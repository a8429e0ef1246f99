import { RpcError, type ExecSyncResponse, type TarEntry } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { ImageRegistry } from "@/labs/world/runtime/image-registry";
import { idMaker } from "@/labs/world/runtime/node-parts";
import { LowLevelRuntime } from "@/labs/world/runtime/oci-runtime";
import { NodeNetwork } from "@/labs/world/runtime/pod-network";
import { frozen } from "@/labs/world/testing/given";
import type { Context, Modules } from "./student";

const program = (name: string, does: string): TarEntry => ({
  path: `bin/${name}`,
  type: "file",
  content: does,
});

/** The image of a web server with commands that check it. */
const registry = new ImageRegistry([
  {
    refs: ["docker.io/library/web:1"],
    layers: [
      [
        { path: "bin/", type: "dir" },
        program("web", "serves"),
        program("check", "exitsAfter=20 stdout=ready"),
        program("check-db", "exitsAfter=20 exitCode=3 stderr=refused"),
        program("backup", "exitsAfter=90000 stdout=saved"),
      ],
    ],
    config: { Entrypoint: ["/bin/web"], Env: ["PATH=/bin"] },
  },
]);

/** A node on which the container `web` runs. */
export class CommandScene {
  readonly sim: Simulation;
  readonly #t: Context;
  readonly #runc: LowLevelRuntime;
  readonly #images: InstanceType<Modules["images"]["Images"]>;
  readonly #service: InstanceType<Modules["service"]["CRIService"]>;
  #container = "";
  #shown = "";

  constructor(t: Context) {
    this.#t = t;
    this.sim = t.sim();
    this.sim.spawn("containerd", () => ({ start() {} }));
    this.#runc = new LowLevelRuntime(this.sim.clock);
    this.#images = new t.student.images.Images(registry);
    this.#service = new t.student.service.CRIService({
      clock: this.sim.clock,
      newId: idMaker(3),
      images: this.#images,
      network: new NodeNetwork(),
      handlers: { "": this.#runc },
    });
  }

  static async begin(t: Context): Promise<CommandScene> {
    const scene = new CommandScene(t);
    await scene.call("The container web starts", () => scene.#start());
    return scene;
  }

  async #start(): Promise<void> {
    const image = { image: "web:1" };
    await this.#images.pullImage(image);
    const metadata = { name: "web", namespace: "default", uid: "uid-web", attempt: 0 };
    const sandbox = await this.#service.runPodSandbox({ metadata });
    this.#container = await this.#service.createContainer(sandbox, { metadata, image });
    await this.#service.startContainer(this.#container);
  }

  /** The student's function alone, on the low-level runtime. */
  execSync(command: string, timeout: number): Promise<ExecSyncResponse> {
    const { exec } = this.#t.student;
    const words = frozen(command.split(" "));
    return exec.execSync(this.#runc, this.sim.clock, this.#container, words, timeout);
  }

  /** The kubelet's probe, which calls the runtime through the CRI. */
  execProbe(command: string, timeoutSeconds?: number): Promise<"success" | "failure"> {
    const probe = frozen({ exec: { command: command.split(" ") }, timeoutSeconds });
    return this.#t.student.exec.execProbe(this.#service, this.#container, probe);
  }

  /** The commands that were run in the container, each with `running` or its exit code. */
  commands(): { readonly command: string; readonly state: string }[] {
    return this.#container === "" ? [] : this.#runc.commands(this.#container);
  }

  /** A call that has to succeed. `what` is shown in the trace. */
  async call<T>(what: string, action: () => Promise<T>): Promise<T> {
    const ended = await this.#settle(what, action);
    if ("value" in ended) return ended.value;
    const { error } = ended;
    const told = error instanceof RpcError ? `${error.code}, ${error.message}` : error.message;
    return this.#t.fail({
      en: `${what} should have succeeded, but failed: ${told}`,
      zh: `${what} 此时应当成功，却失败了：${told}`,
    });
  }

  /** How a call ends: `no error`, the code of its error, or `an error`. */
  async outcome(what: string, action: () => Promise<unknown>): Promise<string> {
    const ended = await this.#settle(what, action);
    if ("value" in ended) return "no error";
    return ended.error instanceof RpcError ? ended.error.code : "an error";
  }

  async #settle<T>(
    what: string,
    action: () => Promise<T>,
  ): Promise<{ value: T } | { error: Error }> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action())(), { maxEvents: 3_000 });
    this.#show();
    if (settled.kind === "resolved") return { value: settled.value };
    if (settled.kind !== "rejected") {
      return this.#t.fail({
        en: `${what}: the promise never settles. Is your code waiting for something that never happens?`,
        zh: `${what}：返回的 Promise 一直没有结果。是不是在等待一件永远不会发生的事？`,
      });
    }
    const { error } = settled;
    // Anything but a refusal is a mistake in the code, and shown as such.
    if (!(error instanceof Error) || !/^(Rpc)?Error$/.test(error.name)) throw error;
    if (error.message.startsWith("not written yet")) throw error;
    return { error };
  }

  #show(): void {
    const commands = this.commands().map(({ command, state }) => ({ command, state }));
    const text = JSON.stringify(commands);
    if (commands.length > 0 && text !== this.#shown) this.sim.state("containerd", { commands });
    this.#shown = text;
  }
}
