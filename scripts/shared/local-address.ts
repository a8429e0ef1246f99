/** The URL at which this machine reaches a server that listens on `host`. */
export function localAddress(host: string, port: number | string): string {
  if (["0.0.0.0", "::", "127.0.0.1"].includes(host)) return `http://localhost:${port}`;
  return `http://${host.includes(":") ? `[${host}]` : host}:${port}`;
}
