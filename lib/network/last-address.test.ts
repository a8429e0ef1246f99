// @isolated
import dns from "node:dns";
import { once } from "node:events";
import { createServer } from "node:http";
import { expect, it, onTestFinished, vi } from "vitest";
import { serve, stubProxySettings } from "@/tests/helpers/proxy";
import { fetchResponse } from "./client";

// Only Linux has a second loopback address.
it.runIf(process.platform === "linux")(
  "connects to the address that answered last, for as long as the host has it",
  async () => {
    stubProxySettings({});
    const [, port] = (await serve(createServer((_, response) => response.end("one")))).split(":");
    const second = createServer((_, response) => response.end("two"));
    await once(second.listen(Number(port), "127.0.0.2"), "listening");
    onTestFinished(() => void second.close());
    const lookup = vi.spyOn(dns, "lookup");
    onTestFinished(() => lookup.mockRestore());

    async function ask(...addresses: string[]): Promise<string> {
      const found = addresses.map((address) => ({ address, family: 4 }));
      const answer = (_host: string, _options: object, done: (...args: unknown[]) => void) =>
        setImmediate(done, null, found);
      lookup.mockImplementation(answer as never);
      const { signal } = new AbortController();
      return (await fetchResponse(`http://lms.test:${port}`, { signal })).text();
    }
    expect(await ask("127.0.0.2")).toBe("two");
    expect(await ask("127.0.0.1", "127.0.0.2")).toBe("two");
    expect(await ask("127.0.0.1")).toBe("one");
  },
);
