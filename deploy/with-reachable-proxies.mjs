/**
 * Runs the command in its arguments without the loopback proxies that accept no connection.
 * The Dockerfile runs npm through it, because Compose passes the shell's proxy to the build. There,
 * a loopback address is the container, unless the build uses the host's network.
 */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";

/** `URL` writes each IP address in one way. A connection to 0.0.0.0 or [::] stays on this machine too. */
const loopback = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::(1|ffff:7f\w\w:\w+)?\])$/;
const defaultPorts = { http: 80, https: 443 };
const socksPort = 1080;

/** Returns the host and port of a proxy on a loopback address, or undefined for any other. */
function findLoopbackAddress(proxy) {
  const [scheme] = proxy.toLowerCase().split("://");
  // People paste passwords without escaping them, so `URL` gets only the part after the password.
  const authority = proxy.replace(/^.*?:\/\/(.*@)?/, "");
  if (!URL.canParse(`http://${authority}`)) return undefined;
  const { hostname } = new URL(`http://${authority}`);
  if (!loopback.test(hostname)) return undefined;
  const port = /:(\d+)(\/|$)/.exec(authority)?.[1] ?? defaultPorts[scheme] ?? socksPort;
  return { hostname, port: Number(port) };
}

async function acceptsConnection({ hostname, port }) {
  const host = hostname.replace(/[[\]]/g, "");
  const socket = connect({ host, port, signal: AbortSignal.timeout(10_000) });
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

const env = { ...process.env };
for (const name of Object.keys(env).filter((each) => /^(https?|all)_proxy$/i.test(each))) {
  const value = env[name].trim();
  if (!value) continue;
  // Unlike curl, npm refuses a proxy without a scheme.
  env[name] = value.includes("://") ? value : `http://${value}`;
  const address = findLoopbackAddress(env[name]);
  if (!address || (await acceptsConnection(address))) continue;
  delete env[name];
  console.error(
    `Ignoring ${name}: the build cannot reach ${address.hostname}:${address.port}, because that address is its own container. If it needs a proxy, name another address of your machine.`,
  );
}

const [command, ...args] = process.argv.slice(2);
const { status, error } = spawnSync(command, args, { env, stdio: "inherit" });
if (error) throw error;
process.exitCode = status ?? 1;
