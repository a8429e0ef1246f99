import { expect } from "@playwright/test";
import { expectAccessible } from "./helpers/axe";
import { press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";

const password = "plum lantern river chalk";
const METRICS_TOKEN = "a-token-for-this-test";

test("an admin lets a student into a closed site with two web processes, then disables the account", async ({
  newPage,
  startServer,
}) => {
  const server = await startServer({
    REGISTRATION: "closed",
    WEB_PROCESSES: "2",
    METRICS_TOKEN,
  });
  const admin = await newPage({ baseURL: server.url });
  const student = await newPage({ baseURL: server.url });
  const data = { email: "ada@example.org", name: "Ada", password };
  expect((await admin.request.post("/api/account", { data })).status()).toBe(403);
  const adminToken = await server.adminToken();
  await admin.request.post("/api/account", { data: { ...data, adminToken } });

  await admin.goto("/en/admin/users");
  // Times switch to the reader's zone once the page's scripts are running.
  await expect(admin.locator("time")).not.toContainText("UTC");
  await admin.getByRole("textbox", { name: "Name", exact: true }).fill("Lei");
  await admin.getByRole("textbox", { name: "E-mail", exact: true }).fill("lei@exmaple.org");
  await press(admin, "Add account");
  await press(admin, "Create reset link");
  const link = await admin.getByRole("textbox", { name: "Reset link" }).inputValue();
  await expectAccessible(admin);

  await student.goto(link);
  await hydrated(student.getByLabel("New password"));
  await expect(student.getByLabel("E-mail")).toHaveValue("lei@exmaple.org");
  await student.getByLabel("New password").fill(password);
  await student.getByRole("button", { name: "Set password" }).click();
  await expect(student).toHaveURL("/en/progress");
  expect((await student.request.get("/en/admin/settings")).status()).toBe(404);
  await student.goto(link);
  await expect(student.getByRole("main").getByRole("alert")).toContainText("has been used");
  await expect(student.getByLabel("New password")).toHaveCount(0);

  const address = admin.getByRole("textbox", { name: "New e-mail address" });
  await address.fill("ada@example.org");
  await press(admin, "Change address");
  await expect(address).toHaveAccessibleDescription(/already exists/);
  await address.fill("lei@example.org");
  await press(admin, "Change address");
  await expect(admin.getByRole("heading", { name: "Lei · lei@example.org" })).toBeVisible();
  await student.goto("/en/sign-in?next=/en/progress");
  await student.getByLabel("E-mail", { exact: true }).fill("lei@example.org");
  await student.getByLabel("Password", { exact: true }).fill(password);
  await press(student, "Sign in");
  await expect(student).toHaveURL("/en/progress");

  await press(admin, "Disable account");
  await expect(admin.getByRole("button", { name: "Enable account" })).toBeVisible();
  expect((await student.request.get("/api/progress")).status()).toBe(401);
  await admin.getByRole("link", { name: "Audit log" }).click();
  await expect(
    admin.getByRole("row", { name: "ada@example.org Disabled account lei@example.org" }),
  ).toBeVisible();

  await expect.poll(async () => (await student.request.get("/api/readyz")).status()).toBe(200);
  expect((await admin.request.get("/metrics")).status()).toBe(401);
  const headers = { authorization: `Bearer ${METRICS_TOKEN}` };
  await expect
    .poll(async () => (await student.request.get("/metrics", { headers })).text())
    .toMatch(/^reconcile_processes\{role="web".*\} 2$/m);
  expect(await server.stop()).toBe(0);
});
