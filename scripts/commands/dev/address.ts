import { once } from "node:events";
import { connect } from "node:net";
import { fail, say } from "../../launcher/output.mjs";

/** Sets the preview's `HOST` and `PORT`, in place of the site's. */
export async function chooseAddress(host: string, typedPort: string | undefined): Promise<void> {
  const { env } = process;
  const sitePort = Number(env.PORT || 3000);
  // A proxy would pass the site's visitors on to a preview that has the site's port.
  const isBehindProxy = env.TRUST_PROXY === "1" || env.NEXTAUTH_URL?.startsWith("https:");
  const port = Number(typedPort ?? (isBehindProxy ? sitePort + 1 : sitePort));

  if (await isAnswering(port))
    fail(`Port ${port} is already in use. Choose another for the preview: --port ${port + 1}`);
  if (!["127.0.0.1", "::1"].includes(host) && host !== env.RECONCILE_PREVIEW_HOST) {
    say(
      `! The preview listens on ${host}. Anybody who can reach it sees your drafts and solutions.`,
    );
  }

  // The preview of a course with figures runs this command again, in its workspace.
  Object.assign(env, { HOST: host, RECONCILE_PREVIEW_HOST: host, PORT: String(port) });
}

/** macOS and Windows would let the preview take over the loopback address from a site that listens on all. */
async function isAnswering(port: number): Promise<boolean> {
  // The server explains a port that is no port.
  if (!Number.isInteger(port) || port < 1 || port > 65535) return false;

  const socket = connect(port, "127.0.0.1");
  return once(socket, "connect")
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
}
