import { EventEmitter, once } from "node:events";
import { originalPositionFor, sourceContentFor, TraceMap } from "@jridgewell/trace-mapping";
import WebSocket from "ws";

/** The fields of the protocol's messages that these tests read. */
interface Payload {
  readonly sessionId?: string;
  readonly scriptId?: string;
  readonly url?: string;
  readonly sourceMapURL?: string;
  readonly result?: { readonly value: unknown };
  readonly callFrames?: readonly {
    readonly callFrameId: string;
    readonly location: { scriptId: string; lineNumber: number; columnNumber: number };
  }[];
}

export interface Pause {
  /** The file and line that a debugger shows, after applying the script's source map. */
  readonly file: string;
  readonly line: number;
  /** That line's text in the source map, if the script has one. */
  readonly text: string | undefined;
  evaluate(expression: string): Promise<unknown>;
  /** @param line counted from 1 */
  setBreakpoint(url: string, line: number): Promise<unknown>;
  resume(): Promise<unknown>;
  /** Resumes, and ignores all further pauses. */
  finish(): Promise<unknown>;
}

/** A debugger that speaks the DevTools protocol to Node, or to every frame and worker of a browser. */
export class DevTools {
  readonly #socket: WebSocket;
  readonly #replies = new EventEmitter();
  readonly #scripts = new Map<string, Payload>();
  readonly #pauses: Pause[] = [];
  #id = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.on("message", (data: Buffer) => this.#receive(data.toString()));
  }

  static async attach(url: string, to: "node" | "browser"): Promise<DevTools> {
    const socket = new WebSocket(url);
    await once(socket, "open");
    const tools = new DevTools(socket);
    await (to === "node" ? tools.#debugNode() : tools.#attachToChildren());
    return tools;
  }

  async nextPause(): Promise<Pause> {
    while (this.#pauses.length === 0) await once(this.#replies, "paused");
    return this.#pauses.shift() as Pause;
  }

  close(): void {
    this.#socket.close();
  }

  async #send(method: string, params: object, sessionId?: string): Promise<Payload> {
    const id = ++this.#id;
    this.#socket.send(JSON.stringify({ id, method, params, sessionId }));
    return (await once(this.#replies, String(id)))[0] as Payload;
  }

  #attachToChildren(session?: string): Promise<unknown> {
    const params = { autoAttach: true, waitForDebuggerOnStart: true, flatten: true };
    return this.#send("Target.setAutoAttach", params, session);
  }

  /** Node prints its URL before it starts to wait, and ignores a request to run that comes earlier. */
  async #debugNode(): Promise<void> {
    await Promise.all([once(this.#replies, "waiting"), this.#send("NodeRuntime.enable", {})]);
    await this.#send("Debugger.enable", {});
    await this.#send("Runtime.runIfWaitingForDebugger", {});
  }

  #debugTarget(session: string | undefined): Promise<unknown> {
    return Promise.all([
      this.#send("Debugger.enable", {}, session),
      this.#attachToChildren(session),
      this.#send("Runtime.runIfWaitingForDebugger", {}, session),
    ]);
  }

  #receive(json: string): void {
    const {
      id,
      result,
      method,
      params = {},
      sessionId,
    } = JSON.parse(json) as {
      id?: number;
      result?: Payload;
      method?: string;
      params?: Payload;
      sessionId?: string;
    };
    if (id !== undefined) this.#replies.emit(String(id), result);
    else if (method === "Target.attachedToTarget") void this.#debugTarget(params.sessionId);
    else if (method === "NodeRuntime.waitingForDebugger") this.#replies.emit("waiting");
    else if (method === "Debugger.scriptParsed")
      this.#scripts.set(`${sessionId} ${params.scriptId}`, params);
    else if (method === "Debugger.paused") {
      this.#pauses.push(this.#pauseOf(params, sessionId));
      this.#replies.emit("paused");
    }
  }

  #pauseOf({ callFrames }: Payload, session: string | undefined): Pause {
    const { callFrameId, location } = callFrames![0]!;
    const { url = "", sourceMapURL } = this.#scripts.get(`${session} ${location.scriptId}`) ?? {};
    const at = { line: location.lineNumber + 1, column: location.columnNumber };
    const map = sourceMapURL
      ? new TraceMap(Buffer.from(sourceMapURL.split(",")[1] ?? "", "base64").toString())
      : undefined;
    const original = map && originalPositionFor(map, at);
    const file = original?.source ?? url;
    const line = original?.line ?? at.line;
    const send = (method: string, params = {}) => this.#send(`Debugger.${method}`, params, session);
    return {
      file,
      line,
      text: map && sourceContentFor(map, file)?.split("\n")[line - 1],
      evaluate: async (expression) =>
        (await send("evaluateOnCallFrame", { callFrameId, expression })).result?.value,
      setBreakpoint: (script, row) =>
        send("setBreakpointByUrl", { url: script, lineNumber: row - 1 }),
      resume: () => send("resume"),
      finish: () => send("disable"),
    };
  }
}
