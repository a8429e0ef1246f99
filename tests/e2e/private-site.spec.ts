import { readdirSync } from "node:fs";
import { expect } from "@playwright/test";
import { newCredentials, post } from "./helpers/api";
import { test } from "./helpers/fixtures";

test("a private site serves guests nothing, not even from its cache", async ({
  page,
  request,
  startServer,
}) => {
  const server = await startServer({ REQUIRE_SIGN_IN: "1" });
  await page.goto(`${server.url}/zh/labs/workqueue`);
  await expect(page).toHaveURL(`${server.url}/zh/sign-in?next=%2Fzh%2Flabs%2Fworkqueue`);
  await page.goto(`${server.url}/en/sign-up`);
  await expect(page.getByRole("main")).not.toContainText("without an account");

  await post(page.request, `${server.url}/api/account`, { name: "Ada", ...newCredentials() });
  await page.goto(`${server.url}/en/labs/workqueue`);

  // By now the lab's page is in the page cache.
  const [cluster] = readdirSync("public/_reconcile/cluster");
  const kit = `/_reconcile/cluster/${cluster}/kit.json`;
  const expected = {
    "/en/labs/workqueue": 307,
    "/en/labs/workqueue/solution": 307,
    "/en/review/questions/workqueue.json": 307,
    "/api/labs/workqueue": 401,
    [kit]: 401,
    "/api/readyz": 200,
  };
  const statuses: Record<string, number> = {};
  for (const url of Object.keys(expected)) {
    const headers = { "x-reconcile-for-everybody": "forged" };
    statuses[url] = (await request.get(server.url + url, { maxRedirects: 0, headers })).status();
  }
  expect(statuses).toEqual(expected);
  await expect(await page.request.get(server.url + kit)).toBeOK();
});
