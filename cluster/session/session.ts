import { messageOf } from "@/lib/contract/message-of";
import { fixCommand } from "@/lib/contract/mission";
import type { Variant } from "@/lib/contract/mission-variant";
import type { ComponentOverrides } from "@/lib/contract/recording";
import type { Text } from "@/lib/contract/text";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";
import { Attempt } from "@/cluster/missions/attempt";
import { bugsIn } from "@/cluster/missions/bugs";
import { disclosureOf, type Disclosure } from "@/cluster/tools/why/disclosure";
import { matchProvidedContainers } from "@/cluster/missions/provided-containers";
import { setUp } from "@/cluster/missions/setup";
import { startingFiles } from "@/cluster/missions/starting-files";
import { Keyboard } from "@/cluster/tools/kubectl/keyboard";
import { Shell, type ShellOptions } from "@/cluster/tools/terminal/shell";
import { WhyService } from "@/cluster/tools/why/why-service";
import { whyTool } from "@/cluster/tools/why/command";
import { addonTool, enableCoreDNS } from "@/cluster/tools/terminal/addons";
import { LiveCluster, type LiveOptions } from "@/cluster/live/live-cluster";

export interface Output {
  /** `input` is a line that was typed to a program in a container, after that program's prompt. */
  readonly kind: "command" | "input" | "text" | "error" | "fixReview";
  readonly text: string;
}

/** Returns the output as the terminal shows it. */
export const toTranscript = (output: readonly Output[]): string =>
  output.map(({ kind, text }) => (kind === "command" ? `$ ${text}` : text)).join("");

export interface SessionOptions extends LiveOptions {
  readonly locale?: keyof Text;
  /** It decides the seed and the shape of the cluster. */
  readonly mission?: Variant | undefined;
  /** Whether `kubectl edit` can open an editor. */
  readonly hasEditor?: boolean;
}

interface QueuedLine {
  readonly line: string;
  readonly isFast: boolean;
  readonly isFix?: boolean;
  readonly isInteractive?: boolean;
}

/** Long enough for the lease of a restarted leader to expire, in ms. */
const failoverTime = 25_000;

const setupFailed: Text = {
  en: "The mission could not be set up completely. If the cluster runs your parts or a famous mistake, switch to the references and start over.",
  zh: "任务的初始状态没能完整建立。如果集群正在运行你的组件或经典错误，请换回参考实现后重新开始。",
};

const notLoaded: Text = {
  en: "The new code threw an error while it was loading, so the previous version keeps running:",
  zh: "新代码在加载时抛出了错误，上一个版本继续运行：",
};

const fixDeployed: Text = { en: "The corrected source is deployed.", zh: "部署修正后的源码。" };

/** A cluster, a shell on it, and perhaps a mission. Nothing happens between calls to {@link tick}. */
export class Session {
  readonly live: LiveCluster;
  readonly shell: Shell;
  /** Answers `why`, if the mission's policy allows it. */
  readonly why: WhyService;
  attempt: Attempt | undefined;
  /** In a mission, it is "withheld" until the page says otherwise. */
  disclosure: Disclosure;
  /** Each hidden command of the mission that failed, with its error. */
  readonly hiddenErrors: string[] = [];
  /** The session calls this before each command. */
  onCommand: ((line: string) => void) | undefined;
  /** The session calls this when a command has changed the cluster, and not only looked at it. */
  onChange: (() => void) | undefined;
  readonly #locale: keyof Text;
  /** The faulty code of the mission, by lab. It runs until something replaces it. */
  #bugs: Replacements;
  readonly #queue: QueuedLine[] = [];
  readonly #keyboard = new Keyboard(() => {
    this.#foreground?.onPrompt();
    void this.#answerPrompt();
  });
  /** The running command's callbacks for when a program in a container waits for a line, and when it gets one. */
  #foreground: { onPrompt(): void; onInput(prompt: string, line: string): void } | undefined;
  #output: Output[] = [];
  #state: "booting" | "idle" | "running" | "running-fast" = "booting";
  #skipTo = 0;
  readonly #evidenceListeners: Pick<ShellOptions, "onToolOutput" | "onPrinted"> = {
    onToolOutput: (text, given) => this.attempt?.evidence?.noteToolOutput(text, given),
    onPrinted: (printed) => this.attempt?.evidence?.notePrinted(printed),
  };

  constructor({ locale = "en", mission, hasEditor, ...options }: SessionOptions) {
    this.#bugs = bugsIn(options.kit, mission);
    this.disclosure = disclosureOf({ mission });
    this.live = new LiveCluster({
      ...options,
      replacements: { ...this.#bugs, ...options.replacements },
      // Missions, including those of other courses, may run nginx on any port.
      hasRealPorts: !mission && !options.oldBehaviors?.serversListenOnAnyPort,
      isProvided: mission && matchProvidedContainers(mission),
      // A mission may be about a claim that stays Pending for lack of a default class.
      ...(mission && { defaultStorageClass: false, ...mission.cluster, seed: mission.seed }),
    });
    const files = new Map(Object.entries(startingFiles(mission)));
    this.why = new WhyService(this.live, options.kit, {
      disclosure: () => this.disclosure,
      resources: () => this.shell.kubectl.resources,
    });
    const toScreen = (text: string) => void this.#output.push({ kind: "text", text });
    const tools = {
      why: whyTool(this.why, mission?.kind === "mission" ? toScreen : undefined),
      ...(!mission && { addon: addonTool }),
    };
    this.shell = new Shell(this.live, locale, {
      hasEditor,
      files,
      tools,
      keyboard: this.#keyboard,
      ...this.#evidenceListeners,
    });
    this.#locale = locale;
    void this.#boot(options.kit, mission, mission ? mission.cluster.addons : options.addons);
  }

  get isBooting(): boolean {
    return this.#state === "booting";
  }

  get isBusy(): boolean {
    return (this.#state !== "idle" && this.prompt === undefined) || this.#isReviewing;
  }

  /** The prompt of a program in a container that waits for the next line. */
  get prompt(): string | undefined {
    return this.hasQueuedLines ? undefined : this.#keyboard.prompt;
  }

  get #isReviewing(): boolean {
    return this.attempt?.reviewer?.isRunning ?? false;
  }

  get hasQueuedLines(): boolean {
    return this.#queue.length > 0;
  }

  /** Whether time is to pass as fast as it can. */
  get isUrgent(): boolean {
    return (
      this.isBooting ||
      (this.#state === "running-fast" && this.prompt === undefined) ||
      this.#isReviewing ||
      this.shell.isUrgent ||
      this.live.sim.now < this.#skipTo
    );
  }

  /** @param isFast for scripts: commands that wait don't wait in real time */
  run(lines: readonly string[], isFast = false, isInteractive = true): void {
    this.#queue.push(...lines.map((line) => ({ line, isFast, isInteractive })));
    void (this.#state === "idle" ? this.#runQueue() : this.#answerPrompt());
  }

  /** Plays a solution or a demonstration. It can fix a mission's bug, so it is never part of a recording. */
  runScript(lines: readonly string[]): void {
    this.#queue.push(...lines.map((line) => ({ line, isFast: true, isFix: line === fixCommand })));
    void (this.#state === "idle" ? this.#runQueue() : this.#answerPrompt());
  }

  /** Runs a command next to the current one: a button can break something while `kubectl get -w` shows the effect. */
  runAside(line: string): void {
    const { files, kubeconfig } = this.shell;
    const options = { files, kubeconfig, ...this.#evidenceListeners };
    void this.#execute(new Shell(this.live, this.#locale, options), line);
  }

  interrupt(): void {
    this.#queue.length = 0;
    this.#skipTo = 0;
    if (!this.isBooting) this.shell.interrupt();
  }

  skip(ms: number): void {
    this.#skipTo = Math.max(this.#skipTo, this.live.sim.now) + ms;
  }

  /** @param failedTests see {@link ComponentOverrides.failedTests} */
  switchParts(
    replacements: Replacements,
    failedTests: ComponentOverrides["failedTests"] = {},
  ): void {
    this.attempt?.reviewer?.noteDeployment(failedTests);
    this.attempt?.evidence?.noteDeployment();
    try {
      const restarted = this.live.switchParts({ ...this.#bugs, ...replacements });
      if (restarted.length > 0) this.skip(failoverTime);
    } catch (error) {
      // A mistake in the student's fix must not cost them the attempt.
      if (!this.attempt?.mission.bugs.length) throw error;
      this.#output.push({
        kind: "error",
        text: `${notLoaded[this.#locale]} ${messageOf(error)}\n`,
      });
    }
  }

  /** Lets `ms` of virtual time pass, and more if a command needs it. Stops early when `mayContinue` returns false. */
  async tick(ms: number, mayContinue = () => true): Promise<void> {
    const { sim } = this.live;
    const end = sim.now + ms;
    await sim.run({ until: sim.now, maxEvents: 1 });
    while ((sim.now < end || this.isUrgent) && mayContinue()) {
      await sim.run({
        until: Math.min(sim.now + 20, this.isUrgent ? Infinity : end),
        maxEvents: 200,
      });
    }
  }

  takeOutput(): Output[] {
    return this.#output.splice(0);
  }

  /** Runs a script to its end, and returns what the terminal would show. */
  async play(lines: readonly string[]): Promise<string> {
    await this.tick(0);
    this.run(lines, true);
    await this.tick(0);
    return toTranscript(this.takeOutput());
  }

  async #boot(
    kit: ClusterBundle,
    mission: Variant | undefined,
    addons: LiveOptions["addons"],
  ): Promise<void> {
    // Discovery fills the cache that completion and goals read.
    for (const line of ["sleep 5", "kubectl api-resources"]) await this.shell.run(line, () => {});
    const dnsError = addons?.includes("coredns") && (await enableCoreDNS(this.live));
    if (dnsError) this.hiddenErrors.push(dnsError);
    if (mission) {
      const { live, hiddenErrors } = this;
      const { kubectl } = this.shell;
      const hidden = await setUp(
        mission,
        live,
        kubectl,
        (error) => hiddenErrors.push(error),
        (output) => this.#output.push(output),
      );
      // The commands would give the cause away.
      if (hiddenErrors.length > 0)
        this.#output.push({ kind: "error", text: `${setupFailed[this.#locale]}\n` });
      const terminal = {
        hasQueuedLines: () => this.hasQueuedLines,
        print: (text: Text) =>
          this.#output.push({ kind: "fixReview", text: `${text[this.#locale]}\n` }),
      };
      const { resources } = kubectl;
      const { files } = this.shell;
      this.attempt = new Attempt(mission, { kit, live, resources, hidden, terminal, files });
    }
    await this.#runQueue();
  }

  async #runQueue(): Promise<void> {
    while (this.hasQueuedLines) {
      // A command could repair what the review breaks, so it waits.
      if (this.#isReviewing) {
        this.#state = "running";
        await this.live.sim.clock.sleep(100);
        continue;
      }
      const next = this.#queue.shift()!;
      this.#state = next.isFast ? "running-fast" : "running";
      this.shell.isInteractive = next.isInteractive ?? true;
      if (next.isFix) {
        this.#output.push({ kind: "command", text: `# ${fixDeployed[this.#locale]}\n` });
        this.#bugs = {};
        this.switchParts({});
      } else await this.#execute(this.shell, next.line);
    }
    this.#state = "idle";
  }

  /** Gives the next queued line to the program in a container that waits for one. */
  async #answerPrompt(): Promise<void> {
    const isDue = () => this.hasQueuedLines && this.#keyboard.prompt !== undefined;
    while (isDue() && this.#isReviewing) await this.live.sim.clock.sleep(100);
    if (!isDue()) return;
    const next = this.#queue.shift()!;
    const [line = "", ...rest] = next.line.split("\n");
    if (rest.length > 0) this.#queue.unshift({ ...next, line: rest.join("\n") });
    this.#state = next.isFast ? "running-fast" : "running";
    this.#foreground?.onInput(this.#keyboard.prompt!, line);
    this.#keyboard.type(line);
  }

  async #execute(shell: Shell, line: string): Promise<void> {
    let observer = this.attempt?.noteCommand(line);
    let lastText = "\n";
    this.onCommand?.(line);
    const emit = (kind: Output["kind"], text: string) => {
      if (text === "") return;
      lastText = text;
      this.#output.push({ kind, text });
      if (kind !== "command" && kind !== "input") observer?.onOutput(text);
    };
    emit("command", `${line}\n`);
    const endLine = () => lastText.endsWith("\n") || emit("text", "\n");
    const emitError = (text: string) => {
      endLine();
      emit("error", text);
    };
    if (shell === this.shell) {
      this.#foreground = {
        onPrompt: () => observer?.onReturn?.(),
        onInput: (prompt, typed) => {
          endLine();
          emit("input", `${prompt}${typed}\n`);
          // Goals and the debrief see the line together with the command that leads to its container.
          observer = this.attempt?.noteCommand(`${line} > ${typed}`);
        },
      };
    }
    const error = await shell.enter(line, (text) => emit("text", text), emitError, {
      onChange: () => {
        observer?.onChange?.();
        this.onChange?.();
      },
      onJob: (ended) => observer?.onJob?.(ended),
    });
    emitError(error ? `${error}\n` : "");
    observer?.onReturn?.();
    this.attempt?.check();
  }
}
