import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { request } from "@playwright/test";
import { createAccount } from "./api";
import { createClassroom } from "./classroom";
import { test } from "./fixtures";
import { OwnServer } from "./own-server";

async function startSite() {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile own server "));
  const server = await OwnServer.start(dataDir);
  const admin = await request.newContext({ baseURL: server.url });
  await createAccount(admin, { name: "Grace", adminToken: await server.adminToken() });
  const { cookies } = await admin.storageState();
  await admin.dispose();
  return { dataDir, server, cookies };
}

/**
 * Like `testWithOwnServer`, but the file's tests run in order on one server. Each gets a new class.
 * What an earlier test's class withholds is still withheld in the later ones.
 */
export function createTestWithServerPerFile(): typeof test {
  let site: ReturnType<typeof startSite> | undefined;
  const getSite = () => (site ??= startSite());

  test.describe.configure({ mode: "default" });
  test.afterAll(async () => {
    if (!site) return;
    const { server, dataDir } = await site;
    site = undefined;
    await server.stop("SIGKILL");
    rmSync(dataDir, { recursive: true, force: true });
  });

  return test.extend({
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's needs from it.
    baseURL: async ({}, provide) => provide((await getSite()).server.url),

    async classroom({ page }, provide) {
      await page.context().addCookies((await getSite()).cookies);
      await provide(await createClassroom(page.request));
    },
  });
}
