import type { BodyStream } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { ExplainedError } from "../kubectl/command";
import { errorText } from "../kubectl/errors";
import { Kubectl } from "../kubectl/kubectl";
import { aligned } from "../kubectl/output";
import type { LiveCluster } from "../live/live-cluster";
import { manifests } from "./manifests";
import { parsePipeline, piped, type Sink } from "./pipeline";
import { tools, type ToolContext } from "./tools";

/** A command while it runs. */
interface Job {
  isOver: boolean;
  /** Requests and skips under way. */
  urgent: number;
  readonly streams: BodyStream[];
  interrupt?: () => void;
}

/** Runs command lines against a cluster, one at a time, in virtual time. */
export class Shell {
  readonly files: Map<string, string>;
  readonly #kubectl = new Kubectl();
  readonly #live: LiveCluster;
  readonly #locale: keyof Text;
  #job: Job | undefined;

  constructor(live: LiveCluster, locale: keyof Text, files = new Map(Object.entries(manifests))) {
    this.files = files;
    this.#live = live;
    this.#locale = locale;
  }

  /** Whether the command needs time to pass right now, even on a paused cluster. */
  get isUrgent(): boolean {
    return (this.#job?.urgent ?? 0) > 0;
  }

  interrupt(): void {
    this.#job?.interrupt?.();
  }

  /** Resolves to the error message if the command fails. */
  async run(line: string, write: (text: string) => void): Promise<string | undefined> {
    const job: Job = (this.#job = { isOver: false, urgent: 0, streams: [] });
    try {
      const { argv, filters, file } = parsePipeline(line);
      let saved = "";
      const last: Sink = file
        ? { write: (text) => (saved += text), end: () => this.files.set(file, saved) }
        : { write, end() {} };
      const sink = filters.reduceRight(piped, last);
      await Promise.race([
        this.#execute(argv, this.#contextOf(job, sink)),
        new Promise<void>((resolve) => (job.interrupt = resolve)),
      ]);
      sink.end();
      return undefined;
    } catch (error) {
      return errorText(error, this.#locale);
    } finally {
      job.isOver = true;
      for (const stream of job.streams) stream.close();
      this.#job = undefined;
    }
  }

  /** The words that the last word of a line could become. */
  complete(line: string): string[] {
    const before = line.trimStart().split(/\s+/);
    const word = before.pop() ?? "";
    return [...new Set(this.#candidates(before, word))]
      .filter((one) => one.startsWith(word))
      .sort();
  }

  #candidates([name, ...before]: readonly string[], word: string): readonly string[] {
    if (name === undefined) return ["kubectl", "help", ...Object.keys(tools)];
    if (name === "cat" || (before.at(-1) === "-f" && !before.includes("logs")))
      return [...this.files.keys()];
    if (name !== "kubectl" && name !== "k")
      return tools[name]?.complete?.(before, this.#live) ?? [];
    return this.#kubectl.complete(before, word, (resource, namespace) =>
      this.#live.stored
        .list(
          [resource.group, resource.name, resource.namespaced && namespace]
            .filter(Boolean)
            .join("/"),
        )
        .map(({ metadata }) => metadata?.name ?? ""),
    );
  }

  async #execute([name, ...args]: readonly string[], context: ToolContext): Promise<void> {
    if (name === undefined) return;
    if (name === "kubectl" || name === "k") return this.#kubectl.run(args, context);
    if (Object.hasOwn(tools, name)) return tools[name]?.run(args, context);
    if (name !== "help")
      throw new ExplainedError({
        en: `${name}: command not found. Run "help" for the list.`,
        zh: `没有 ${name} 这个命令。运行 help 查看命令列表。`,
      });
    const kubectl = {
      en: "List kubectl's commands (k is an alias)",
      zh: "列出 kubectl 的命令（可简写为 k）",
    };
    const rows = Object.entries(tools).flatMap(([tool, { help }]) =>
      Object.entries(help).map(([usage, text]) => [`${tool} ${usage}`, text[this.#locale]]),
    );
    context.print(aligned([["kubectl help", kubectl[this.#locale]], ...rows]));
  }

  #contextOf(job: Job, sink: Sink): ToolContext {
    const live = this.#live;
    const write = (text: string) => void (job.isOver || sink.write(text));
    const wait = async <T>(start: () => Promise<T>, urgency: number): Promise<T> => {
      if (job.isOver) throw new Error("interrupted");
      job.urgent += urgency;
      return start().finally(() => (job.urgent -= urgency));
    };
    return {
      live,
      write,
      files: this.files,
      locale: this.#locale,
      print: (line) => write(`${line}\n`),
      now: () => live.sim.now,
      sleep: (ms) => wait(() => live.sim.clock.sleep(ms), 0),
      skip: (ms) => wait(() => live.sim.clock.sleep(ms), 1),
      async roundTrip(request) {
        const response = await wait(() => live.roundTrip(request), 1);
        const { body } = response;
        if (typeof body === "string") return response;
        job.streams.push(body);
        if (job.isOver) body.close();
        const urgency = /[?&](watch|follow)=/.test(request.url) ? 0 : 1;
        return {
          ...response,
          body: { read: () => wait(() => body.read(), urgency), close: () => body.close() },
        };
      },
    };
  }
}
