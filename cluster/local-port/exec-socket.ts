import { STATUS_CODES, type IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import type { HttpRequest, HttpResponse, Status } from "@reconcile/api";
import { WebSocketServer, type WebSocket } from "ws";
import { queryOf } from "@/labs/world/apiserver/query";
import { isTrue } from "@/cluster/kubernetes/apiserver/handlers/options";
import {
  execEvents,
  execMediaType,
  type ExecInput,
} from "@/cluster/basics/protocols/exec-protocol";
import { messageOf } from "@/lib/contract/message-of";
import { LineEditor } from "./line-editor";

/** The first byte of each message in Kubernetes' remote command protocol. Version 5 adds `close`. */
const channels = { stdin: 0, stdout: 1, stderr: 2, status: 3, close: 255 } as const;
const protocols = ["v5.channel.k8s.io", "v4.channel.k8s.io"];

const sockets = new WebSocketServer({
  noServer: true,
  maxPayload: 2 ** 20,
  handleProtocols: (offered) => protocols.find((one) => offered.has(one)) ?? false,
});

/** Sends the client's request to the API server, with these changes. Never rejects. */
type Forward = (changes: Partial<HttpRequest>) => Promise<HttpResponse>;

/** Answers a request to upgrade the connection. A WebSocket for `pods/exec` or `pods/attach` is relayed; the API server says why anything else is refused. */
export async function serveUpgrade(
  incoming: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  forward: Forward,
): Promise<void> {
  socket.on("error", () => socket.destroy());
  const { path, query } = queryOf(incoming.url ?? "/");
  const isExec =
    incoming.headers.upgrade?.toLowerCase() === "websocket" &&
    /\/pods\/[^/]+\/(exec|attach)$/.test(path);
  const post = (changes?: Partial<HttpRequest>) =>
    forward({ method: "POST", headers: { accept: execMediaType }, ...changes });
  const { status, headers, body } = await (isExec ? post() : forward({}));
  if (typeof body === "string") {
    return void socket.end(
      `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: ${headers["content-type"] ?? "text/plain"}\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`,
    );
  }
  if (!isExec || socket.destroyed) {
    body.close();
    return void socket.end("HTTP/1.1 400 Bad Request\r\nconnection: close\r\n\r\n");
  }
  socket.on("close", () => body.close());
  const isTerminal = isTrue(query.get("tty"));
  const sendInput = (session: string, input: ExecInput) =>
    post({ url: `${incoming.url}&session=${session}`, body: JSON.stringify(input) });
  sockets.handleUpgrade(incoming, socket, head, (client) => {
    void relay(client, body, isTerminal, sendInput);
  });
}

async function relay(
  client: WebSocket,
  body: HttpResponse["body"],
  isTerminal: boolean,
  sendInput: (session: string, input: ExecInput) => Promise<unknown>,
): Promise<void> {
  const write = (channel: number, text: string) =>
    client.send(Buffer.concat([Buffer.of(channel), Buffer.from(text)]));
  // Input waits for the session's id, and then for the input before it.
  let begin: (session: string) => void = () => {};
  let previous = new Promise<string>((resolve) => (begin = resolve));
  const send = (input: ExecInput) => {
    previous = previous.then((session) => sendInput(session, input).then(() => session));
  };
  const editor = isTerminal
    ? new LineEditor((text) => write(channels.stdout, text), send)
    : undefined;
  const decoder = new StringDecoder();
  client.on("error", () => client.terminate());
  client.on("message", (message: Buffer) => {
    if (message[0] === channels.close && message[1] === channels.stdin) send({ signal: "eof" });
    if (message[0] !== channels.stdin) return;
    const text = decoder.write(message.subarray(1));
    if (editor) editor.type(text);
    else send({ text });
  });
  try {
    for await (const { session, stdout, stderr, exitCode } of execEvents(body)) {
      const text = stdout ?? stderr;
      if (session) begin(session);
      if (text && editor) editor.print(text);
      else if (text) write(stdout ? channels.stdout : channels.stderr, text);
      if (exitCode !== undefined) write(channels.status, JSON.stringify(statusOf(exitCode)));
    }
  } catch (error) {
    write(channels.status, JSON.stringify({ status: "Failure", message: messageOf(error) }));
  }
  editor?.close();
  client.close(1000);
}

function statusOf(exitCode: number): Status {
  if (exitCode === 0) return { status: "Success" };
  return {
    status: "Failure",
    reason: "NonZeroExitCode",
    message: `command terminated with non-zero exit code: exit status ${exitCode}`,
    details: { causes: [{ reason: "ExitCode", message: String(exitCode) }] },
  } as Status;
}
