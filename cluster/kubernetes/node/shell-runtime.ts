import { deepEqual, type Clock, type OCIState } from "@reconcile/api";
import { messageOf } from "@/lib/contract/message-of";
import { LowLevelRuntime } from "@/labs/world/runtime/oci-runtime";
import { Signals, type Host, type Streams } from "@/cluster/shell/process";
import { runProgram } from "@/cluster/shell/shell";
import type { Daemon, DaemonFactory } from "./daemon";
import type { ExecEvent } from "@/cluster/basics/protocols/exec-protocol";
import type { DeclaredProgram } from "./image-usage";
import type { Cgroup, CgroupSettings } from "./kernel/cgroup";
import type { Kernel } from "./kernel/kernel";
import { StandardInput } from "./standard-input";

/** What the kubelet has set up for a container. */
export interface ContainerSetup {
  /** As the pod named it when the container was created. The pod may name another one by now. */
  readonly image: string;
  /** The container's main program, if the simulated shell runs it. Otherwise the image decides what it does. */
  readonly argv: readonly string[] | undefined;
  /** The container's main program, if the cluster implements its image. */
  readonly daemon?: DaemonFactory | undefined;
  /** `stdin: true`: its standard input stays open. */
  readonly hasStdin: boolean;
  readonly hasTty: boolean;
  /** The first lines of its stand-in server's log. */
  readonly notice: string | undefined;
  /** Why it never exits, if its pod or Job waits for that. */
  readonly whyEndless?: string | undefined;
  /** The port that its server binds. The server exits if another container has bound it. */
  readonly socket?: { readonly networkNamespace: string; readonly port: number } | undefined;
  /** Whether its stand-in server serves pages from a volume. */
  readonly servesVolume: boolean;
  readonly cgroup: CgroupSettings;
  /** Undefined for an image that declares no usage. */
  readonly program: DeclaredProgram | undefined;
  /** Called once, when the container's files are first needed. It has no cgroup if it never started. */
  newHost(cgroup: Cgroup | undefined): Host;
}

export type LogLine = readonly [time: number, text: string];

/** The newest lines that a program wrote. */
export class ContainerLog {
  static readonly #maxLines = 1_000;
  static readonly #maxLineLength = 4_096;
  readonly lines: LogLine[] = [];
  /** How many older lines were rotated away. */
  dropped = 0;
  #partial = "";

  /** The last line, if it has no line break yet. */
  get partial(): string {
    return this.#partial;
  }

  write(time: number, text: string): void {
    const lines = (this.#partial + text)
      .split("\n")
      .map((line) => line.slice(0, ContainerLog.#maxLineLength));
    this.#partial = lines.pop()!;
    for (const line of lines) this.lines.push([time, line]);
    this.dropped += this.lines.splice(0, this.lines.length - ContainerLog.#maxLines).length;
  }

  close(time: number): void {
    if (this.#partial) this.write(time, "\n");
  }
}

/** A container's main program, as `attach` reaches it. */
export interface MainProgram {
  readonly input: StandardInput;
  readonly listeners: Set<(event: ExecEvent) => void>;
}

interface Container {
  readonly setup: ContainerSetup;
  host?: Host;
  cgroup?: Cgroup;
  /** The time at which its declared start-up is over. */
  readyAt?: number;
  log?: ContainerLog;
  main?: MainProgram;
  daemon?: Daemon;
  exitCode?: number;
  hasBoundPort?: boolean;
  readonly processes: Set<Signals>;
}

/** 128 + SIGTERM, and 128 + SIGKILL. */
const terminated = 143;
const killed = 137;

/** The cluster's low-level runtime. It also runs shell commands: as a container's main program, and for `kubectl exec` and probes. */
export class ShellRuntime extends LowLevelRuntime {
  readonly #clock: Clock;
  readonly #kernel: Kernel;
  readonly #containers = new Map<string, Container>();

  constructor(clock: Clock, kernel: Kernel) {
    super(clock);
    this.#kernel = kernel;
    this.#clock = clock;
  }

  /** Call between `create` and `start`. */
  setUp(id: string, setup: ContainerSetup): void {
    this.#containers.set(id, { setup, processes: new Set() });
  }

  setupOf(id: string): ContainerSetup | undefined {
    return this.#containers.get(id)?.setup;
  }

  /** Undefined until the container has started. */
  cgroupOf(id: string): Cgroup | undefined {
    return this.#containers.get(id)?.cgroup;
  }

  /** The time before which a container does not listen, because its image declares a start-up. */
  readyAt(id: string): number {
    return this.#containers.get(id)?.readyAt ?? 0;
  }

  daemonOf(id: string): Daemon | undefined {
    return this.#containers.get(id)?.daemon;
  }

  /** Undefined unless the shell or a daemon is the container's main program. */
  logOf(id: string): ContainerLog | undefined {
    return this.#containers.get(id)?.log;
  }

  /** Undefined unless the shell runs the container's main program. */
  mainProgramOf(id: string): MainProgram | undefined {
    return this.#containers.get(id)?.main;
  }

  /** Undefined unless the path is a file. It can still be read after the container has ended. */
  readFile(id: string, path: string): string | undefined {
    const container = this.#containers.get(id);
    return container && this.#hostOf(id, container).files.read(path);
  }

  /** The variables that a program in the container gets. */
  envOf(id: string): Host["env"] | undefined {
    const container = this.#containers.get(id);
    return container && this.#hostOf(id, container).env;
  }

  override async start(id: string): Promise<void> {
    await super.start(id);
    const container = this.#containers.get(id);
    if (container) this.#startCgroup(id, container);
    if (container) this.#bindPort(id, container);
    if (container?.setup.argv) void this.#runMain(id, container, container.setup.argv);
    if (container?.setup.daemon) this.#startDaemon(id, container, container.setup.daemon);
  }

  override async kill(id: string, signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const container = this.#containers.get(id);
    const isRunning = container?.log && this.state(id).status === "running";
    if (isRunning && signal === "SIGTERM" && container.daemon?.terminate)
      return container.daemon.terminate();
    if (isRunning) container.exitCode = signal === "SIGTERM" ? terminated : killed;
    await super.kill(id, signal);
  }

  override async delete(id: string): Promise<void> {
    await super.delete(id);
    this.#containers.delete(id);
  }

  override state(id: string): OCIState {
    const state = super.state(id);
    const exitCode = this.#containers.get(id)?.exitCode;
    return exitCode === undefined ? state : { ...state, exitCode };
  }

  /** Runs a program in a running container, and returns its exit code. */
  async run(
    id: string,
    argv: readonly string[],
    streams: Streams,
    signals: Signals,
    onChange?: () => void,
  ): Promise<number> {
    const container = this.#containers.get(id);
    if (!container || this.state(id).status !== "running") return killed;
    const shared = this.#hostOf(id, container);
    const host = onChange ? { ...shared, files: shared.files.observed(onChange) } : shared;
    container.processes.add(signals);
    // A request runs the student's kube-proxy and CNI code, which may throw.
    const exitCode = await runProgram(argv, host, streams, signals).catch((error: unknown) => {
      streams.stderr(`${argv[0]}: the node failed to run the command: ${messageOf(error)}\n`);
      return 1;
    });
    container.processes.delete(signals);
    return signals.isKilled ? killed : exitCode;
  }

  /** Stops every command, because the machine is gone. */
  shutDown(): void {
    for (const container of this.#containers.values()) killAll(container);
    this.#kernel.shutDown();
  }

  #bindPort(id: string, container: Container): void {
    const { socket } = container.setup;
    if (!socket) return;
    const isTaken = [...this.#containers].some(
      ([otherId, other]) =>
        other.hasBoundPort &&
        deepEqual(other.setup.socket, socket) &&
        this.state(otherId).status === "running",
    );
    container.hasBoundPort = !isTaken;
    if (!isTaken) return;
    const error = `listen tcp :${socket.port}: bind: address already in use`;
    void this.#runMain(id, container, ["sh", "-c", `echo "${error}" >&2; exit 1`]);
  }

  #startCgroup(id: string, container: Container): void {
    const { cgroup, program } = container.setup;
    container.cgroup = this.#kernel.start(cgroup, {
      isRunning: () => this.#containers.has(id) && this.state(id).status === "running",
      // With cgroup v2, an OOM kill ends all processes of a container.
      kill: () => void this.kill(id, "SIGKILL"),
    });
    if (!program) return;
    const { readyAt } = container.cgroup.add(program.usage);
    if (program.usage.startup) container.readyAt = readyAt;
  }

  #hostOf(id: string, container: Container): Host {
    if (!container.host) void this.wait(id).then(() => killAll(container));
    return (container.host ??= container.setup.newHost(container.cgroup));
  }

  #startDaemon(id: string, container: Container, start: DaemonFactory): void {
    const log = (container.log = new ContainerLog());
    const isRunning = () => this.#containers.has(id) && this.state(id).status === "running";
    container.daemon = start({
      host: this.#hostOf(id, container),
      cgroup: container.cgroup,
      log: (line) => void (isRunning() && log.write(this.#clock.now(), `${line}\n`)),
      exit: (code) => {
        if (!isRunning()) return;
        container.exitCode = code;
        void super.kill(id, "SIGKILL");
      },
    });
  }

  async #runMain(id: string, container: Container, argv: readonly string[]): Promise<void> {
    const log = (container.log = new ContainerLog());
    const signals = new Signals();
    const input = new StandardInput(signals, container.setup.hasStdin, container.setup.hasTty);
    const { listeners } = (container.main = { input, listeners: new Set() } as MainProgram);
    const emit = (event: ExecEvent) => {
      log.write(this.#clock.now(), event.stdout ?? event.stderr ?? "");
      for (const listener of listeners) listener(event);
    };
    input.onWait = () => emit({ isReading: true });
    const streams: Streams = {
      isTerminal: input.isTerminal,
      async readLine() {
        const line = await input.readLine();
        // A terminal echoes what is typed, so the log has it too.
        if (input.isTerminal) echo(line ?? "");
        return line;
      },
      stdout: (stdout) => emit({ stdout }),
      stderr: (stderr) => emit({ stderr }),
    };
    // Without input, the program's writes are nobody's doing.
    const onChange = container.setup.hasStdin ? () => emit({ isChange: true }) : undefined;
    const echo = (text: string) => log.write(this.#clock.now(), text);
    const exitCode = await this.run(id, argv, streams, signals, onChange);
    log.close(this.#clock.now());
    if (signals.isKilled || container.exitCode !== undefined) return;
    container.exitCode = exitCode;
    await super.kill(id, "SIGKILL");
  }
}

function killAll({ processes, daemon }: Container): void {
  daemon?.stop();
  for (const signals of processes) signals.kill();
}
