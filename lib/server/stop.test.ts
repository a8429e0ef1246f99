import { spawn } from "node:child_process";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";

const stop = pathToFileURL(path.join(import.meta.dirname, "stop.ts")).href;

/** A server whose only request is under way when the signal comes, and is answered once the server has stopped listening. */
const server = `
import { createServer } from "node:http";
import { stopOnSignals } from ${JSON.stringify(stop)};
const http = createServer((request, response) => {
  process.kill(process.pid, "SIGTERM");
  process.kill(process.pid, "SIGINT");
  process.kill(process.pid, "SIGHUP");
  const answer = () => (http.listening ? setImmediate(answer) : response.end("whole"));
  answer();
});
stopOnSignals(http, async (requests) => { await requests; console.log("the site closed last"); });
http.listen(0, "127.0.0.1", () => console.log(http.address().port));`;

test.skipIf(process.platform === "win32")(
  "a server that is asked to end answers what it was asked, then closes the site, and has succeeded",
  async () => {
    const child = spawn(
      process.execPath,
      ["--import", "tsx", "--input-type=module", "-e", server],
      {
        stdio: ["ignore", "pipe", "inherit"],
      },
    );
    let output = "";
    const port = new Promise<number>((resolve) =>
      child.stdout.on("data", (chunk: Buffer) =>
        resolve(parseInt((output += chunk.toString()), 10)),
      ),
    );
    const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
    const answer = await fetch(`http://127.0.0.1:${await port}/`);
    expect(await answer.text()).toBe("whole");
    expect(await ended).toBe(0);
    expect(output).toContain("the site closed last");
  },
);
