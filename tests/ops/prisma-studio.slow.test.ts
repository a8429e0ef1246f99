import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { person } from "@/lib/progress/testing";
import { root } from "@/scripts/launcher/root.mjs";
import { freePort } from "@/scripts/shared/free-port";
import { onSqlite } from "@/tests/helpers/databases";

const databases = onSqlite();

test("prisma studio opens the database that .env names", async () => {
  const user = await person(await databases.fresh());
  const file = databases.target().url.slice("file:".length);
  const folder = path.dirname(file);
  writeFileSync(path.join(folder, ".env"), `DATABASE_URL=file:${path.basename(file)}\n`);

  const port = await freePort();
  const args = ["node_modules/prisma/build/index.js", "studio", "--browser=none", `--port=${port}`];
  const settings = { RECONCILE_FOLDER: folder, DATABASE_URL: undefined, CHECKPOINT_DISABLE: "1" };
  const studio = spawn(process.execPath, args, { cwd: root, env: { ...process.env, ...settings } });
  onTestFinished(() => void studio.kill("SIGKILL"));
  let output = "";
  await new Promise<unknown>((resolve) => {
    studio.once("close", resolve);
    studio.stderr.on("data", (chunk) => (output += chunk));
    studio.stdout.on("data", (chunk) => String(chunk).includes("is running") && resolve(chunk));
  });

  expect(studio.exitCode, output).toBeNull();
  const query = { sql: "select id from User", parameters: [] };
  const response = await fetch(`http://127.0.0.1:${port}/bff`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ procedure: "query", query }),
  });
  expect(await response.text()).toContain(user.id);
});
