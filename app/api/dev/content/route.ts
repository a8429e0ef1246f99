import { isAuthoring } from "@/lib/content/files/authoring";
import { watchedContent } from "@/lib/content/files/watch";
import { serverStopping } from "@/lib/site/grading/events";

export const dynamic = "force-dynamic";

/**
 * For authors: server-sent events with the content's revision. The first is sent at once, because a
 * file may have changed while the page loaded. Elsewhere: not found.
 */
export function GET(request: Request): Response {
  if (!isAuthoring()) return new Response(null, { status: 404 });
  const encoder = new TextEncoder();
  let stop = () => {};
  const stream = new ReadableStream<Uint8Array>({
    start(controller) {
      const content = watchedContent();
      const send = () =>
        controller.enqueue(encoder.encode(`event: revision\ndata: ${content.revision}\n\n`));
      send();
      stop = content.watch(send);
      const end = () => {
        stop();
        controller.close();
      };
      serverStopping().addEventListener("abort", end, { signal: request.signal });
    },
    cancel: () => stop(),
  });
  request.signal.addEventListener("abort", () => stop());
  return new Response(stream, {
    headers: { "content-type": "text/event-stream", "cache-control": "no-store, no-transform" },
  });
}
