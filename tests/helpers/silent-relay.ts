import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export interface SilentRelay {
  /** The database's URL, leading through the relay. */
  readonly url: string;
  /** Drops the traffic of the open connections without closing them. New ones work. */
  silence(): void;
  /** Passes on the next statement that contains `text`, and silences its connection after that. */
  loseAnswerTo(text: string): void;
  close(): void;
}

/** A relay in front of a test's database, whose connections can fall silent as in a failover. */
export async function startSilentRelay(databaseUrl: string): Promise<SilentRelay> {
  const url = new URL(databaseUrl);
  const target = { host: url.hostname, port: Number(url.port) };
  const links: { sockets: Socket[]; isSilent: boolean }[] = [];
  let lastWords: string | undefined;

  const relay = createServer({ allowHalfOpen: true }, (client) => {
    const server = connect(target);
    const link = { sockets: [client, server], isSilent: false };
    links.push(link);

    for (const [from, to] of [link.sockets, [server, client]] as [Socket, Socket][]) {
      from.on("data", (data) => link.isSilent || to.write(data));
      from.on("end", () => link.isSilent || to.end());
      from.on("error", () => link.isSilent || to.destroy());
    }
    client.on("data", (data) => {
      if (lastWords === undefined || !data.includes(lastWords)) return;
      lastWords = undefined;
      link.isSilent = true;
    });
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  url.port = String((relay.address() as AddressInfo).port);

  return {
    url: url.href,
    silence() {
      for (const link of links) link.isSilent = true;
    },
    loseAnswerTo(text) {
      lastWords = text;
    },
    close() {
      relay.close();
      for (const socket of links.flatMap(({ sockets }) => sockets)) socket.destroy();
    },
  };
}
