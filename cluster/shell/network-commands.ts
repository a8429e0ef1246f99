import {
  credentialsOf,
  parseUrl,
  refused,
  type Failure,
  type Reply,
  type Target,
} from "@/cluster/basics/protocols/client";
import { isIPv4 } from "@/cluster/basics/protocols/dns";
import { dnsCommands, explain, waitOut } from "./dns-commands";
import {
  CommandError,
  NotSimulated,
  numberOf,
  parseOptions,
  waitForResponse,
  type Call,
  type Command,
} from "./process";

/** How long a client waits for a dropped packet unless it is given a timeout, in ms. Real ones wait for minutes. */
const defaultTimeout = 10_000;

const reasons: Readonly<Record<number, string>> = {
  200: "OK",
  301: "Moved Permanently",
  302: "Found",
  303: "See Other",
  307: "Temporary Redirect",
  308: "Permanent Redirect",
  400: "Bad Request",
  401: "Unauthorized",
  403: "Forbidden",
  404: "Not Found",
  405: "Method Not Allowed",
  410: "Gone",
  429: "Too Many Requests",
  500: "Internal Server Error",
  502: "Bad Gateway",
  503: "Service Unavailable",
  504: "Gateway Timeout",
};
const statusLine = (status: number) => `HTTP/1.1 ${status} ${reasons[status]}`;

/** curl's exit code and message for a request that got no response. */
export function curlError(failure: Failure, target: Target): [number, string] {
  const { host, port } = target;
  const connect = `Failed to connect to ${host} port ${port}`;
  switch (failure) {
    case "unknown-host":
    case "dns-timeout":
      return [6, `Could not resolve host: ${host}`];
    case "refused":
      return [7, `${connect}: Connection refused`];
    case "timeout":
      return [
        28,
        credentialsOf(target)
          ? "Operation timed out with 0 bytes received"
          : `${connect}: Connection timed out`,
      ];
    case "closed":
      return [52, "Empty reply from server"];
    case "api-server":
      return [
        35,
        "Here, a container can only get and list from the API server, and needs a bearer token for that. Use kubectl --as to act as a service account.",
      ];
  }
}

export const hostHeaderIn = (headers: readonly string[] = []): string | undefined =>
  headers.map((header) => /^host:\s*([^:\s]+)/i.exec(header)?.[1]).find(Boolean);

/** The request for a URL, with headers such as `Host: shop.example`. */
export function requestFor(url: string, lines: readonly string[] = []): Target | undefined {
  const target = parseUrl(url, hostHeaderIn(lines));
  if (!target || lines.length === 0) return target;
  const pairs = lines.map((line) => /^([^:]*):?\s*(.*)/.exec(line)!);
  const headers = Object.fromEntries(pairs.map(([, name, value]) => [name!.toLowerCase(), value!]));
  return { ...target, headers };
}

function targetOf(urls: readonly string[], headers?: readonly string[]): Target {
  const target = urls.length === 1 ? requestFor(urls[0]!, headers) : undefined;
  if (!target) throw new CommandError("expected one URL, such as http://web:8080/", 2);
  return target;
}

/** An overloaded API server responds late, and goes on with a request that its client has given up. */
function giveUpAfter(call: Call, timeoutMs: number, reply: Promise<Reply>): Promise<Reply> {
  const deadline = call.clock.sleep(timeoutMs).then((): Reply => ({ failure: "timeout" }));
  return call.signals.during(Promise.race([reply, deadline]));
}

/** @param timeout in seconds */
async function send(call: Call, target: Target, timeout?: string): Promise<Reply> {
  const timeoutMs = numberOf(timeout ?? "0") * 1_000 || defaultTimeout;
  const start = call.clock.now();
  const pending = call.network.request(target, timeoutMs);
  const reply = await (credentialsOf(target)
    ? giveUpAfter(call, timeoutMs, pending)
    : waitForResponse(call, pending));
  if (reply.failure === "timeout" || reply.failure === "dns-timeout")
    await waitOut(call, start, timeoutMs);
  if (reply.failure) explain(call, target.host);
  return reply;
}

/** Reads curl's `--resolve HOST:PORT:ADDRESS,…` entries. Returns the addresses by `HOST:PORT`. */
function fixedAddressesOf(entries: readonly string[]): Map<string, string[]> | { invalid: string } {
  const fixedAddresses = new Map<string, string[]>();
  for (const entry of entries) {
    if (entry.startsWith("-")) {
      fixedAddresses.delete(entry.slice(1).toLowerCase());
      continue;
    }
    const [, host, port, list = ""] = /^\+?([^:]+):(\d{1,5}):(.+)$/.exec(entry) ?? [];
    if (/:.*:/.test(list)) throw new NotSimulated("an IPv6 address in --resolve");
    const addresses = list.split(",");
    if (host === undefined || !addresses.every(isIPv4)) return { invalid: entry };
    fixedAddresses.set(`${host.toLowerCase()}:${Number(port)}`, addresses);
  }
  return fixedAddresses;
}

/** Tries the host's fixed addresses in order, or else its name. The Host header stays as it is. */
async function sendTo(
  call: Call,
  target: Target,
  timeout?: string,
  fixedAddresses?: ReadonlyMap<string, readonly string[]>,
): Promise<Reply> {
  const { host, port } = target;
  let reply = refused;
  for (const address of fixedAddresses?.get(`${host}:${port}`) ??
    fixedAddresses?.get(`*:${port}`) ?? [host]) {
    reply = await send(call, { ...target, host: address }, timeout);
    if (reply.failure !== "refused" && reply.failure !== "timeout") break;
  }
  return reply;
}

const mostRedirects = 20;

/** Follows redirects, and returns the last request with its response. */
async function follow(
  call: Call,
  first: Target,
  timeout?: string,
  fixedAddresses?: ReadonlyMap<string, readonly string[]>,
): Promise<[Target, Reply]> {
  let target = first;
  for (let count = 0; count <= mostRedirects; count++) {
    const reply = await sendTo(call, target, timeout, fixedAddresses);
    const next = !reply.failure && reply.location && parseUrl(reply.location);
    if (!next) return [target, reply];
    target = { ...next, headers: first.headers };
  }
  throw new CommandError(`Maximum (${mostRedirects}) redirects followed`, 47);
}

function save({ stdout, files, path }: Call, name: string, text: string): void {
  if (name === "-") stdout(text);
  else files.write(path(name), text);
}

async function curl(call: Call): Promise<number> {
  const { options, operands } = parseOptions(
    call.args,
    "s|silent S|show-error f|fail i|include I|head k|insecure L|location X|request= H|header= o|output= w|write-out= m|max-time|connect-timeout= resolve=",
  );
  const method = options.get("X")?.[0] ?? (options.has("I") ? "HEAD" : undefined);
  const first = { ...targetOf(operands, options.get("H")), method };
  const timeout = options.get("m")?.[0];
  const finish = (code: number, message: string, status = "000") => {
    call.stdout(
      (options.get("w")?.[0] ?? "").replaceAll("%{http_code}", status).replaceAll("\\n", "\n"),
    );
    if (code && (!options.has("s") || options.has("S")))
      call.stderr(`curl: (${code}) ${message}\n`);
    return code;
  };
  const fixedAddresses = fixedAddressesOf(options.get("resolve") ?? []);
  if ("invalid" in fixedAddresses)
    return finish(49, `Could not parse CURLOPT_RESOLVE entry '${fixedAddresses.invalid}'`);
  const [target, reply] = options.has("L")
    ? await follow(call, first, timeout, fixedAddresses)
    : [first, await sendTo(call, first, timeout, fixedAddresses)];
  if (reply.failure) return finish(...curlError(reply.failure, target));
  const status = String(reply.status);
  if (reply.status >= 400 && options.has("f"))
    return finish(22, `The requested URL returned error: ${status}`, status);
  const location = reply.location ? `location: ${reply.location}\n` : "";
  const head =
    options.has("i") || options.has("I") ? `${statusLine(reply.status)}\n${location}\n` : "";
  save(call, options.get("o")?.[0] ?? "-", head + (options.has("I") ? "" : `${reply.body}\n`));
  return finish(0, "", status);
}

async function wget(call: Call): Promise<void> {
  const { options, operands } = parseOptions(
    call.args,
    "q|quiet O|output-document= T|timeout= spider header= no-check-certificate",
  );
  const target = targetOf(operands, options.get("header"));
  const { host, port, path } = target;
  if (!options.has("q")) call.stderr(`Connecting to ${host}:${port}\n`);
  const [, reply] = await follow(call, target, options.get("T")?.[0]);
  if (reply.failure) {
    throw new CommandError(
      {
        "unknown-host": `bad address '${host}'`,
        "dns-timeout": `bad address '${host}'`,
        refused: `can't connect to remote host (${host}): Connection refused`,
        closed: "error getting response",
        timeout: "download timed out",
        "api-server": curlError(reply.failure, target)[1],
      }[reply.failure],
    );
  }
  if (reply.status >= 400)
    throw new CommandError(`server returned error: ${statusLine(reply.status)}`);
  if (options.has("spider")) return;
  const name = options.get("O")?.[0] ?? (path.split("/").at(-1) || "index.html");
  save(call, name, `${reply.body}\n`);
  if (!options.has("q") && name !== "-") call.stderr(`'${name}' saved\n`);
}

async function nc(call: Call): Promise<number> {
  const { options, operands } = parseOptions(call.args, "z v w=");
  const [host = "", port] = operands;
  if (!options.has("z")) throw new CommandError("only nc -z HOST PORT is simulated", 2);
  const target = { host, port: numberOf(port), path: "/", virtualHost: host };
  const { failure } = await send(call, target, options.get("w")?.[0]);
  const isOpen = failure === undefined || failure === "api-server" || failure === "closed";
  if (options.has("v")) call.stderr(`${host} (${host}:${port}) ${isOpen ? "open" : failure}\n`);
  return isOpen ? 0 : 1;
}

export const networkCommands: Readonly<Record<string, Command>> = {
  curl,
  wget,
  nc,
  ...dnsCommands,
};
