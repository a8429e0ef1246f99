import { readFileSync } from "node:fs";
import path from "node:path";
import { expect } from "@playwright/test";
import { parseAllDocuments } from "yaml";
import { root } from "@/scripts/launcher/root.mjs";
import { postgresBinaries, postgresMissing, startPostgres } from "../helpers/postgres";
import { newCredentials, post } from "./helpers/api";
import { test } from "./helpers/fixtures";
import type { OwnServer } from "./helpers/own-server";

test.skip(!postgresBinaries(), postgresMissing);

test("while PostgreSQL is down, pages that need it say so, and lessons still open", async ({
  page,
  startServer,
}) => {
  const postgres = await startPostgres();
  let server: OwnServer;
  try {
    server = await startServer({ DATABASE_URL: postgres.createDatabase("site") });
    await post(page.request, `${server.url}/api/account`, { name: "Ada", ...newCredentials() });
  } finally {
    await postgres.stop();
  }
  const heading = page.getByRole("heading", { level: 1 });
  await page.goto(`${server.url}/en/progress`);
  await expect(heading).toHaveText("The site can’t reach its database");
  await page.goto(`${server.url}/zh/admin`);
  await expect(heading).toHaveText("网站暂时连不上数据库");
  const answer = await page.request.get(`${server.url}/api/progress`);
  expect([answer.status(), await answer.json()]).toMatchObject([503, { code: "database-broken" }]);
  await expect(await page.request.get(`${server.url}/en/learn/workqueue`)).toBeOK();

  // Kubernetes sends no traffic to a pod that fails a probe.
  const [web] = parseAllDocuments(
    readFileSync(path.join(root, "deploy/kubernetes/web.yaml"), "utf8"),
  );
  for (const probe of ["readinessProbe", "livenessProbe"]) {
    const route = web?.getIn([
      "spec",
      "template",
      "spec",
      "containers",
      0,
      probe,
      "httpGet",
      "path",
    ]);
    await expect(await page.request.get(server.url + String(route))).toBeOK();
  }
  expect((await page.request.get(`${server.url}/api/readyz`)).status()).toBe(503);
  // A site without its database must still end when it is told to.
  await server.stop();
});
