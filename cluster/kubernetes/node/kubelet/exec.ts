import { newBadRequest, newInternalError, newNotFound } from "@reconcile/api";
import type { BodyStream, Clock, HttpRequest, HttpResponse, Pod } from "@reconcile/api";
import {
  containerLogs,
  containerOf,
  runningContainer,
  runsOf,
  type NodeContainers,
} from "./containers";
import type { PodVolumes } from "./pod-volumes";
import { isTrue } from "../../apiserver/handlers/options";
import { queryOf } from "@/labs/world/apiserver/query";
import {
  execMediaType,
  type ExecEvent,
  type ExecInput,
} from "@/cluster/basics/protocols/exec-protocol";
import { StandardInput } from "../standard-input";
import { Signals, type Streams } from "@/cluster/shell/process";

/** One client's connection to a program. */
class ExecSession implements BodyStream {
  onInput: (input: ExecInput) => void = () => {};
  /** Called when the client goes away. */
  onClose: () => void = () => {};
  readonly #events: ExecEvent[] = [];
  readonly #hasKeyboard: boolean;
  readonly #onEnd: () => void;
  readonly #clock: Clock;
  #isOver = false;
  #changeSentAt = -Infinity;
  #wakeReader: (() => void) | undefined;

  constructor(clock: Clock, hasKeyboard: boolean, onEnd: () => void) {
    this.#clock = clock;
    this.#hasKeyboard = hasKeyboard;
    this.#onEnd = onEnd;
  }

  readonly emit = (event: ExecEvent): void => {
    if (this.#isOver || (event.isReading && !this.#hasKeyboard)) return;
    if (event.isChange) {
      if (this.#clock.now() - this.#changeSentAt < 1_000) return;
      this.#changeSentAt = this.#clock.now();
    }
    this.#events.push(event);
    if (event.exitCode !== undefined) this.#end();
    this.#wakeReader?.();
  };

  receive(input: ExecInput): void {
    this.#changeSentAt = -Infinity;
    this.onInput(input);
  }

  async read(): Promise<string | undefined> {
    if (this.#events.length === 0 && !this.#isOver)
      await new Promise<void>((resolve) => (this.#wakeReader = resolve));
    const lines = this.#events.splice(0).map((event) => `${JSON.stringify(event)}\n`);
    return lines.join("") || undefined;
  }

  close(): void {
    this.#end();
    this.onClose();
    this.#wakeReader?.();
  }

  #end(): void {
    this.#isOver = true;
    this.#onEnd();
  }
}

const notFound = (container: string) =>
  newInternalError(`unable to upgrade connection: container not found ("${container}")`);

/** The kubelet's /exec and /attach, each followed by /{namespace}/{pod}/{container}. */
export class ExecServer {
  readonly #machine: NodeContainers;
  readonly #volumes: PodVolumes;
  readonly #clock: Clock;
  /** By path and id, so that input reaches only the pod that the request was authorized for. */
  readonly #sessions = new Map<string, ExecSession>();
  #started = 0;

  constructor(machine: NodeContainers, volumes: PodVolumes, clock: Clock) {
    this.#machine = machine;
    this.#volumes = volumes;
    this.#clock = clock;
  }

  async serve(request: HttpRequest, pod: Pod, container: string): Promise<HttpResponse> {
    const { path, query } = queryOf(request.url);
    const given = query.get("session");
    if (given !== undefined) {
      const session = this.#sessions.get(`${path} ${given}`);
      if (!session) throw newNotFound({ group: "", resource: "sessions" }, given);
      session.receive(JSON.parse(request.body ?? "{}") as ExecInput);
      return { status: 204, headers: {}, body: "" };
    }
    const body = await (path.startsWith("/attach/")
      ? this.#attach(request, pod, container)
      : this.#exec(request, pod, container));
    return { status: 200, headers: { "content-type": execMediaType }, body };
  }

  #open({ url, headers }: HttpRequest): ExecSession {
    const { path, query } = queryOf(url);
    if (headers.accept !== execMediaType) {
      throw newBadRequest(
        `${path.split("/")[1]} needs a WebSocket connection here. Use kubectl 1.30 or newer.`,
      );
    }
    const name = `${Math.floor(this.#clock.now())}-${++this.#started}`;
    const key = `${path} ${name}`;
    const session = new ExecSession(this.#clock, isTrue(query.get("keyboard")), () =>
      this.#sessions.delete(key),
    );
    this.#sessions.set(key, session);
    session.emit({ session: name });
    return session;
  }

  async #exec(request: HttpRequest, pod: Pod, container: string): Promise<ExecSession> {
    const { query, all } = queryOf(request.url);
    const id = await runningContainer(this.#machine, pod, container);
    if (id === undefined) throw notFound(container);
    const argv = all.flatMap(([name, value]) => (name === "command" ? [value] : []));
    if (argv.length === 0) throw newBadRequest("you must specify at least 1 command");
    await this.#volumes.refresh(pod);
    const session = this.#open(request);
    const { emit } = session;
    const signals = new Signals();
    const input = new StandardInput(signals, isTrue(query.get("stdin")), isTrue(query.get("tty")));
    input.onWait = () => emit({ isReading: true });
    session.onInput = (received) => input.receive(received);
    session.onClose = () => signals.kill();
    const streams: Streams = {
      isTerminal: input.isTerminal,
      readLine: () => input.readLine(),
      stdout: (stdout) => emit({ stdout }),
      stderr: (stderr) => emit({ stderr }),
    };
    void this.#machine.shells
      .run(id, argv, streams, signals, () => emit({ isChange: true }))
      .then((exitCode) => emit({ exitCode }));
    return session;
  }

  /** With `logs=true`, the session starts with the container's earlier output, and the container may have exited. */
  async #attach(request: HttpRequest, pod: Pod, container: string): Promise<ExecSession> {
    const { runtime, shells } = this.#machine;
    const { query } = queryOf(request.url);
    const hasStdin = isTrue(query.get("stdin"));
    const wantsLog = isTrue(query.get("logs"));
    const [run] = await runsOf(runtime, pod, container);
    if (!run || (run.state !== "CONTAINER_RUNNING" && !wantsLog)) throw notFound(container);
    const session = this.#open(request);
    const { emit } = session;
    const exited = shells
      .wait(run.id)
      .then(() => ({ exitCode: shells.state(run.id).exitCode ?? 0 }));
    const main = shells.mainProgramOf(run.id);
    const log = shells.logOf(run.id);
    if (!main || !log) {
      const url = `?follow=true${wantsLog ? "" : "&tailLines=0"}`;
      const { body } = await containerLogs(url, this.#machine, this.#clock, pod, container);
      void relayLog(session, body as BodyStream, exited);
      return session;
    }
    const { input, listeners } = main;
    if (wantsLog) emit({ stdout: log.lines.map(([, text]) => `${text}\n`).join("") });
    // The last line of a program that waits for input is its prompt.
    if (wantsLog || input.isWaiting) emit({ stderr: log.partial });
    if (input.isWaiting) emit({ isReading: true });
    listeners.add(emit);
    if (hasStdin) session.onInput = (received) => input.receive(received);
    session.onClose = () => {
      listeners.delete(emit);
      const { stdinOnce } = containerOf(pod, container) as { stdinOnce?: boolean };
      if (hasStdin && stdinOnce) input.receive({ signal: "eof" });
    };
    void exited.then(emit);
    return session;
  }
}

/** Attaches a session to a stand-in server, which reads no input. Ctrl+C only detaches from it. */
async function relayLog(
  session: ExecSession,
  log: BodyStream,
  exited: Promise<ExecEvent>,
): Promise<void> {
  session.onClose = () => log.close();
  session.onInput = ({ signal }) => {
    if (signal !== "interrupt") return;
    session.emit({ exitCode: 0 });
    log.close();
  };
  for (let stdout; (stdout = await log.read()) !== undefined;) session.emit({ stdout });
  session.emit(await exited);
}
