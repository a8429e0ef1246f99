import { viewerOfRequest } from "@/lib/auth";
import { Problem } from "@/lib/i18n/problem";
import { scriptFor } from "@/lib/site/generators";
import { guarded } from "@/lib/site/json-route";

/** The script of a question generator, as `<id>.js`. */
export const GET = guarded(async (request, param) => {
  const id = /^(.+)\.js$/.exec(param("file"))?.[1];
  if (!id) throw new Problem("not-found");
  return new Response(await scriptFor(() => viewerOfRequest(request), id), {
    headers: {
      "content-type": "text/javascript; charset=utf-8",
      // A stored copy could be used during an exam.
      "cache-control": "no-store",
    },
  });
});
