import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import https from "node:https";
import type { AddressInfo } from "node:net";
import { buffer, json } from "node:stream/consumers";
import { expect, it, onTestFinished } from "vitest";
import { clientAddress } from "@/lib/auth/client-address";
import { listen, siteServer } from "@/lib/server/http";
import { freePort } from "@/scripts/shared/free-port";
import { nginxMissing, startNginx } from "../helpers/nginx";

it.skipIf(nginxMissing)(
  `the documented nginx block passes on the visitor's real address and the largest request${nginxMissing ? `: skipped, ${nginxMissing}` : ""}`,
  async () => {
    const site = siteServer(
      async (request, response) => {
        const address = clientAddress(new Headers(request.headers as Record<string, string>), true);
        response.end(JSON.stringify({ address, bytes: (await buffer(request)).length }));
      },
      { trustProxy: true },
    );
    await listen(site, 0, "127.0.0.1");
    onTestFinished(() => void site.close());
    const port = await freePort();
    const nginx = await startNginx(port, (site.address() as AddressInfo).port);
    onTestFinished(() => nginx.stop());

    // Only Linux has a second loopback address without being configured for it.
    const localAddress = process.platform === "linux" ? "127.0.0.2" : "127.0.0.1";
    const request = https.request(`https://127.0.0.1:${port}/`, {
      method: "POST",
      ca: nginx.ca,
      localAddress,
      agent: false,
      headers: { "x-forwarded-for": "203.0.113.9" },
    });
    const [response] = (await once(request.end(Buffer.alloc(8_000_000)), "response")) as [
      IncomingMessage,
    ];
    expect(await json(response)).toEqual({ address: localAddress, bytes: 8_000_000 });
  },
);
