import type { Text } from "@/lib/contract/text";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { unplugged } from "@/cluster/kubernetes/node/pod-connector";
import type { Actor, Origin } from "@/cluster/live/causes/facts";
import { commandLine } from "../why/words";
import type * as Sh from "@/cluster/shell";
import type { Call, Command, Host, Terminal } from "@/cluster/shell/process";
import type { EditorText, Environment } from "../kubectl/command";
import { errorText, ExitError } from "../kubectl/errors";
import type { Keyboard } from "../kubectl/keyboard";
import { Kubectl } from "../kubectl/kubectl";
import { alignColumns } from "../kubectl/output";
import { onMachinesOnly } from "../ssh/ssh";
import { missingEditors } from "./editors";
import { withHistory } from "./history";
import { home, homeFiles } from "./home-files";
import { Job } from "./job";
import { refuseInteractive } from "./refuse-interactive";
import { readsInput } from "./kubectl-words";
import { ForwardedPorts } from "./forwarded-ports";
import { manifests } from "./manifests";
import { adviseOnSpaces, refuseStrangeSigns } from "./signs";
import { tools } from "./tools";
import type { Tool } from "../tool";

export interface ShellOptions {
  readonly files?: Map<string, string>;
  readonly kubeconfig?: Environment["kubeconfig"];
  /** Shells that share it share its discovery cache. */
  readonly kubectl?: Kubectl;
  /** Whether somebody shows {@link Shell.draft} and calls {@link Shell.closeEditor}. */
  readonly hasEditor?: boolean;
  /** Whose commands these are, for `why`. */
  readonly actor?: Actor;
  /** The command that this shell carries out. `why` names it in place of the shell's own. */
  readonly origin?: Origin | undefined;
  /** More commands, such as those that need the session. */
  readonly tools?: Readonly<Record<string, Tool>>;
  /** Without it, no command can read what a person types. */
  readonly keyboard?: Keyboard;
  /** Receives the output of kubectl and the other tools before any pipe does, with their arguments and input. */
  readonly onToolOutput?: (text: string, argsAndInput: readonly string[]) => void;
  /** Receives the objects and rows behind the output of `kubectl get` and `describe`. */
  readonly onPrinted?: Environment["onPrinted"];
}

type Write = (text: string) => void;
type Observer = Pick<Terminal, "onChange" | "onJob">;

const isKubectl = (name: string | undefined) => name === "kubectl" || name === "k";

/** How long the prompt waits for a new background job, in ms. A person would take longer to type the next line. */
const jobHeadStart = 200;

/** Runs command lines against a cluster, one at a time, in virtual time. It uses the same shell and utilities as the containers. */
export class Shell {
  readonly files: Map<string, string>;
  readonly kubeconfig: Environment["kubeconfig"];
  readonly kubectl: Kubectl;
  /** False while an old recording is replayed: background jobs and interactive commands are then refused, as they were. */
  isInteractive = true;
  /** How often a command has looked at {@link files}. */
  fileReads = 0;
  readonly #hasEditor: boolean;
  readonly #actor: Actor;
  readonly #origin: Origin | undefined;
  readonly #tools: Readonly<Record<string, Tool>>;
  readonly #keyboard: Keyboard | undefined;
  readonly #onToolOutput: ShellOptions["onToolOutput"];
  readonly #onPrinted: ShellOptions["onPrinted"];
  readonly #ports = new ForwardedPorts();
  readonly #backgroundJobs: Sh.JobTable;
  #isStartingJob = false;
  readonly #live: LiveCluster;
  readonly #locale: keyof Text;
  readonly #sh: typeof Sh;
  readonly #host: Host;
  readonly #state: Sh.ShellState;
  readonly #commands: ReadonlyMap<string, Command>;
  readonly #jobs = new Set<Job>();
  #signals: Sh.Signals | undefined;
  /** Whether the last command reported its result with an exit code, and is no mistake in a mission's script. */
  #isExitCodeExpected = false;

  constructor(live: LiveCluster, locale: keyof Text, options: ShellOptions = {}) {
    this.files = options.files ?? new Map(Object.entries(manifests));
    this.kubeconfig = options.kubeconfig ?? { namespace: "default" };
    this.kubectl = options.kubectl ?? new Kubectl();
    this.#hasEditor = options.hasEditor ?? false;
    this.#actor = options.actor ?? "you";
    this.#origin = options.origin;
    this.#tools = { ...tools, ...options.tools };

    this.#live = live;
    this.#locale = locale;
    this.#keyboard = options.keyboard;
    this.#onToolOutput = options.onToolOutput;
    this.#onPrinted = options.onPrinted;

    const sh = (this.#sh = live.shellModule);
    this.#backgroundJobs = new sh.JobTable();
    this.#host = {
      hostname: "terminal",
      clock: live.sim.clock,
      random: live.sim.random,
      files: new sh.FileSystem([
        { path: "", files: new Map([["/tmp/", ""]]), isReadOnly: false },
        { path: home, files: homeFiles(this.files, () => this.fileReads++), isReadOnly: false },
      ]),
      network: {
        ...unplugged.connect({}, "127.0.0.1"),
        request: (target) =>
          this.#ports.request(target) ?? live.network.request(target, this.kubeconfig.namespace),
      },
      env: new Map(Object.entries({ HOME: home, USER: "root" })),
      workingDir: home,
      oldBehaviors: live.cluster.oldBehaviors,
    };
    this.#state = new sh.ShellState(this.#host.env, home);

    const kubectl: Command = async (call) => {
      const args = call.args.map((arg) => arg.replace(/(^|=)\/dev\/stdin$/, "$1-"));
      const stdin = !call.isTerminal && readsInput(args) ? await sh.inputOf(call, []) : undefined;
      const run: Tool["run"] = (_args, context) => {
        if (!this.isInteractive) refuseInteractive(args);
        return this.kubectl.run(args, context);
      };
      return this.#runJob("kubectl", call, run, stdin);
    };

    const inContainersOnly: Command = () => {
      throw new sh.NotSimulated("DNS outside a pod (use kubectl exec POD -- nslookup NAME)");
    };
    this.#commands = new Map<string, Command>([
      ["kubectl", kubectl],
      ["k", kubectl],
      ["nslookup", inContainersOnly],
      ["dig", inContainersOnly],
      ["getent", inContainersOnly],
      ...onMachinesOnly(live),
      ...missingEditors(live, this.#hasEditor),
      ["help", (call) => call.stdout(this.#help())],
      ...Object.entries(this.#tools).map(([name, tool]): [string, Command] => [
        name,
        (call) =>
          tool.defers?.(call.args)
            ? sh.commands.get(name)!(call)
            : this.#runJob(name, call, tool.run),
      ]),
    ]);
  }

  /** Whether the command needs time to pass right now, even on a paused cluster. */
  get isUrgent(): boolean {
    return this.#isStartingJob || [...this.#jobs].some((job) => job.urgent > 0);
  }

  interrupt(): void {
    if (this.#keyboard?.onInterrupt) this.#keyboard.onInterrupt();
    else this.#signals?.kill();
  }

  get #editor(): Job["editor"] {
    return [...this.#jobs].find((job) => job.editor)?.editor;
  }

  /** The text that `kubectl edit` is waiting on. */
  get draft(): EditorText | undefined {
    return this.#editor?.draft;
  }

  /** @param saved undefined cancels the edit */
  closeEditor(saved: string | undefined): void {
    this.#editor?.close(saved);
  }

  /** As {@link run}, for a line that a person typed: it joins the history, and may refer to it. */
  async enter(
    typed: string,
    write: Write,
    writeError = write,
    observer?: Observer,
  ): Promise<string | undefined> {
    const { history } = this.#state;
    let line: string;
    try {
      line = withHistory(typed, history);
    } catch (error) {
      return errorText(error, this.#locale);
    }
    if (line !== typed) write(`${line}\n`);
    if (line.trim()) history.push(line.slice(0, 100_000));
    const jobs = this.#backgroundJobs;
    const earlier = jobs.listed.at(-1);
    const error = await this.run(line, write, writeError, observer);
    if (jobs.listed.some(({ pid, result }) => !result && pid > (earlier?.pid ?? 0))) {
      this.#isStartingJob = true;
      await this.#host.clock.sleep(jobHeadStart);
      this.#isStartingJob = false;
    }
    write(jobs.report(jobs.listed.filter(({ result }) => result)));
    return error;
  }

  /**
   * Resolves to the error message, which may be empty, if the line fails.
   *
   * @param writeError gets the error of a command after which the line continues
   */
  async run(
    line: string,
    write: Write,
    writeError = write,
    observer?: Observer,
  ): Promise<string | undefined> {
    const sh = this.#sh;
    const { clock } = this.#host;
    /** The last error is held back until something follows it, because it may be the line's result. */
    let heldError = "";

    const flushError = () => {
      if (heldError) writeError(heldError);
      heldError = "";
    };

    const stdout = (text: string) => void (text && (flushError(), write(text)));
    const streams = {
      stdout,
      stderr: (text: string, isWarning = false) =>
        isWarning ? stdout(text) : (flushError(), void (heldError = text)),
      isTerminal: true,
      readLine: () =>
        Promise.reject(
          new sh.NotSimulated("reading from the keyboard (use a pipe, a file or <<EOF)"),
        ),
    };

    const onCommand = () => {
      flushError();
      // Later, only the line's background jobs call this.
      if (this.#signals === signals) this.#isExitCodeExpected = false;
    };

    const terminal = {
      ...observer,
      locale: this.#locale,
      commands: this.#commands,
      pace: sh.terminalPace(clock),
      onCommand,
      jobs: this.isInteractive ? this.#backgroundJobs : undefined,
    };

    const signals = (this.#signals = new sh.Signals());
    this.#isExitCodeExpected = false;
    try {
      const bare = sh.unquotedPartOf(line);
      refuseStrangeSigns(bare);
      const status = line.trim()
        ? await sh.runLine(line, { ...this.#host, terminal }, this.#state, streams, signals)
        : 0;
      const advice = status !== 0 && heldError && adviseOnSpaces(bare);
      if (advice) heldError = `${heldError.trimEnd()}\n${advice[this.#locale]}`;
      if (signals.isKilled) flushError();
      else if (heldError || (status !== 0 && !this.#isExitCodeExpected))
        return heldError.replace(/\n$/, "");
      return undefined;
    } catch (error) {
      flushError();
      this.#state.status = 2;
      return errorText(error, this.#locale);
    } finally {
      heldError = "";
    }
  }

  async #runJob(name: string, call: Call, run: Tool["run"], stdin?: string): Promise<number> {
    const job = new Job();
    const argsAndInput = [...call.args, stdin ?? ""];
    const onOutput = (text: string) => this.#onToolOutput?.(text, argsAndInput);
    const options = {
      live: this.#live,
      locale: this.#locale,
      kubeconfig: this.kubeconfig,
      hasEditor: this.#hasEditor,
      origin: this.#origin ?? { actor: this.#actor, command: commandLine(name, call.args) },
      keyboard: call.isTerminal && this.isInteractive ? this.#keyboard : undefined,
      ports: this.#ports,
      onOutput,
      onPrinted: this.#onPrinted,
    };
    const start = async () => run(call.args, job.contextFor(call, stdin, options));
    this.#jobs.add(job);
    let status;
    try {
      status = (await call.signals.during(job.run(start()))) ?? 0;
      this.#isExitCodeExpected = status !== 0;
    } catch (error) {
      if (call.signals.isKilled || error instanceof this.#sh.Interrupted) throw error;
      const text = errorText(error, this.#locale);
      onOutput(text);
      if (text) call.stderr(`${text}\n`);
      return error instanceof ExitError ? error.exitCode : 1;
    } finally {
      job.end();
      this.#jobs.delete(job);
    }
    if (job.writeFailure && !(job.writeFailure instanceof this.#sh.BrokenPipe))
      throw job.writeFailure;
    return status;
  }

  #help(): string {
    const kubectl = {
      en: "List kubectl's commands (k is an alias)",
      zh: "列出 kubectl 的命令（可简写为 k）",
    };
    const more = {
      en: "The syntax is bash's. The other commands are:",
      zh: "语法与 bash 相同。其他命令有：",
    };
    const rows = Object.entries(this.#tools).flatMap(([tool, { help }]) =>
      Object.entries(help).map(([usage, text]) => [`${tool} ${usage}`, text[this.#locale]]),
    );
    const others = [...this.#sh.commandNames, ...this.#sh.jobCommands.keys()]
      .sort()
      .filter((name) => !this.#commands.has(name));
    return `${alignColumns([["kubectl help", kubectl[this.#locale]], ...rows])}\n\n${more[this.#locale]} ${others.join(" ")}\n`;
  }

  /** The words that the last word of a line could become. */
  complete(line: string): string[] {
    const before = line
      .replace(/^.*[|&;]/, "")
      .trimStart()
      .split(/\s+/);
    const word = before.pop() ?? "";
    return [...new Set(this.#candidates(before, word))]
      .filter((one) => one.startsWith(word))
      .sort();
  }

  #candidates([name, ...before]: readonly string[], word: string): readonly string[] {
    if (name === undefined)
      return ["kubectl", ...Object.keys(this.#tools), ...this.#sh.commandNames];
    if (
      /^(cat|less|more|head|tail|rm|cp|mv|yq)$/.test(name) ||
      (before.at(-1) === "-f" && !before.includes("logs"))
    )
      return [...this.files.keys()];
    if (!isKubectl(name)) return this.#tools[name]?.complete?.(before, this.#live, word) ?? [];
    return this.kubectl.complete(before, word, (resource, namespace = this.kubeconfig.namespace) =>
      this.#live.stored
        .list(
          [resource.group, resource.name, resource.namespaced && namespace]
            .filter(Boolean)
            .join("/"),
        )
        .concat(
          resource.kind === "Pod" && namespace === "kube-system"
            ? this.#live.mirrorPods.list()
            : [],
        )
        .map(({ metadata }) => metadata?.name ?? ""),
    );
  }
}
