import { afterEach, expect, it, vi } from "vitest";
import { fetchOnce } from "./download";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("gives up a stalled download but not a slow one, and then tries again", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  let body: ReadableStreamDefaultController<Uint8Array>;
  vi.stubGlobal("fetch", async (_url: string, { signal }: { signal: AbortSignal }) => {
    const stream = new ReadableStream({ start: (controller) => void (body = controller) });
    signal.addEventListener("abort", () => body.error(signal.reason));
    return new Response(stream);
  });

  const stalled = fetchOnce("/typescript.js").catch(String);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(await stalled).toContain("has stalled");

  const slow = fetchOnce("/typescript.js");
  for (const piece of "abc") {
    await vi.advanceTimersByTimeAsync(20_000);
    body!.enqueue(new TextEncoder().encode(piece));
  }
  body!.close();
  expect(await slow).toBe("abc");
});
