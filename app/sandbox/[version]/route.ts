import { readEarlierSandbox, readSandboxIndex } from "@/lib/grader/browser/assets.server";

/** The page that the labs' code runs in: an opaque origin without a network, to be framed by this site alone. */
export async function GET(
  _request: Request,
  { params }: { params: Promise<{ version: string }> },
): Promise<Response> {
  const { version } = await params;
  const current = await readSandboxIndex();
  // A page that was opened before an update asks for its own version.
  const index = version === current.version ? current : await readEarlierSandbox(version);
  if (!index)
    return new Response("This version of the sandbox is gone. Reload the page.", { status: 404 });
  return new Response(index.html, {
    headers: {
      "content-type": "text/html; charset=utf-8",
      "content-security-policy": index.policy,
      "cache-control": "public, max-age=31536000, immutable",
    },
  });
}
