// @isolated
import { createServer, get } from "node:http";
import * as net from "node:net";
import { beforeEach, expect, it } from "vitest";
import { connectPostgresql } from "@/lib/db/postgresql";
import { serve, stubProxySettings } from "@/tests/helpers/proxy";
import { OutgoingAgent } from "./agent";
import { fetchResponse } from "./client";
import { allowSlowHandshakes } from "./slow-handshakes";

const { signal } = new AbortController();

beforeEach(() => net.setDefaultAutoSelectFamilyAttemptTimeout(250));

it.each<[string, (address: string) => Promise<unknown>]>([
  ["a request", (address) => fetchResponse(`http://${address}`, { signal })],
  ["PostgreSQL", (address) => connectPostgresql(`postgresql://ada@${address}/site`)],
  [
    "a sign-in provider",
    async (address) => {
      const agent = new OutgoingAgent(() => signal);
      await new Promise((resolve) => get(`http://${address}`, { agent }).on("error", resolve));
    },
  ],
])("the connection for %s allows a handshake of seconds", async (_name, connect) => {
  stubProxySettings({});
  const limits: number[] = [];
  const server = createServer().on("connection", (socket) => {
    limits.push(net.getDefaultAutoSelectFamilyAttemptTimeout());
    socket.destroy();
  });
  await connect(await serve(server)).catch(() => undefined);
  expect(limits[0]).toBeGreaterThan(2_000);
});

it("keeps a longer limit that the host has given to Node", () => {
  net.setDefaultAutoSelectFamilyAttemptTimeout(9_000);
  allowSlowHandshakes();
  expect(net.getDefaultAutoSelectFamilyAttemptTimeout()).toBe(9_000);
});
