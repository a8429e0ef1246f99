import { readFile } from "node:fs/promises";
import path from "node:path";

export const dynamic = "force-dynamic";

/** The build's last step writes the file into the server's folder, which is the working directory. */
export async function GET(): Promise<Response> {
  const file = path.join(/* turbopackIgnore: true */ process.cwd(), "THIRD-PARTY-LICENSES.txt");
  const headers = { "content-type": "text/plain; charset=utf-8" };
  try {
    return new Response(await readFile(file), { headers });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    const advice = "The list of licenses has not been built yet. Try again after the build.\n";
    return new Response(advice, { status: 404, headers });
  }
}
