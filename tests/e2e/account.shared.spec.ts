import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { text as readText } from "node:stream/consumers";
import { expect, type Page } from "@playwright/test";
import { SMTPServer } from "smtp-server";
import { messages } from "@/lib/i18n/messages";
import { en as guestWork } from "@/lib/i18n/messages/guest-work";
import { freePort } from "@/scripts/shared/free-port";
import { LtiPlatform } from "../helpers/lti-platform";
import { startOidcProvider } from "../helpers/oidc-provider";
import { createAccount, post } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button, confirmDialog, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { OwnServer } from "./helpers/own-server";
import { preferPlainEditor } from "./helpers/plain-editor";
import { signIn } from "./helpers/sign-in";
import { signOut } from "./helpers/sign-out";
import { fillSignUp } from "./helpers/sign-up";

const { account, site } = messages.en;
const lab = "/en/labs/workqueue";
const editor = (page: Page) => page.getByRole("textbox", { name: /queue\.ts/ });
const question = (page: Page) => page.getByRole("dialog", { name: guestWork.title });

async function typeInLab(page: Page, code: string): Promise<void> {
  await page.goto(lab);
  await editor(page).fill(code);
}

/** The account's draft and its history. */
async function codeInAccount(page: Page): Promise<string> {
  const paths = ["/api/drafts/workqueue", "/api/drafts/workqueue/kept"];
  const responses = await Promise.all(paths.map((path) => page.request.get(path)));
  for (const response of responses) await expect(response).toBeOK();
  return (await Promise.all(responses.map((response) => response.text()))).join();
}

test("a guest's work stays with the guest until its author signs in", async ({ page, request }) => {
  await preferPlainEditor(page.context());
  const bob = await createAccount(request, { name: "Bob" });
  const ada = await createAccount(request);
  const lesson = await page.context().newPage();
  const exercise = lesson.locator('[data-exercise="quorum"]').getByRole("textbox");
  await lesson.goto("/en/learn/typescript");
  await exercise.fill("// Ada's answer");
  await typeInLab(page, "// Ada's code");

  await test.step("Bob is asked until he answers, and gets none of it", async () => {
    await signIn(page, bob, lab);
    await expect(question(page)).toContainText(guestWork.labs(1));
    await expectAccessible(question(page));
    await expect(lesson.getByText(site.accountChanged.guestTitle)).toBeVisible();
    await confirmDialog(page, guestWork.close);
    await expect(editor(page)).toHaveValue(/class Queue/);
    await page.reload();
    await confirmDialog(page, guestWork.no);
    await expect(exercise).toBeEditable();
    await expect(exercise).not.toHaveValue(/Ada/);
    await page.reload();
    await expect(editor(page)).toHaveValue(/class Queue/);
    expect(await codeInAccount(page)).not.toContain("Ada's code");
    await signOut(page, "Bob");
    await expect(editor(page)).toHaveValue("// Ada's code");
  });

  await test.step("Ada takes it, and the guest's open page continues as hers", async () => {
    await lesson.reload();
    await expect(exercise).toHaveValue("// Ada's answer");
    await lesson.evaluate(() => document.body.setAttribute("data-before", ""));
    await signIn(page, ada, lab);
    await confirmDialog(page, guestWork.yes);
    await expect(editor(page)).toHaveValue("// Ada's code");
    expect(await codeInAccount(page)).toContain("Ada's code");
    await expect(exercise).toBeVisible();
    await expect(exercise).toHaveValue("// Ada's answer");
    await expect(lesson.locator("body[data-before]")).toBeAttached();
    await signOut(page, "Ada");
    await expect(editor(page)).toHaveValue(/class Queue/);
  });
});

test("a guest's work does not go to the next person who signs up", async ({ page }) => {
  await preferPlainEditor(page);
  await typeInLab(page, "// Bob's code");
  await page.goto(`/en/sign-up?next=${lab}`);
  const claim = page.getByLabel(guestWork.claim);
  await expect(claim).toHaveAccessibleDescription(new RegExp(guestWork.labs(1)));
  await expect(claim).not.toBeChecked();
  await expectAccessible(page);
  await fillSignUp(page, "en");
  await expect(editor(page)).toHaveValue(/class Queue/);
  expect(await codeInAccount(page)).not.toContain("Bob's code");
  await signOut(page, "Ada");
  await expect(editor(page)).toHaveValue("// Bob's code");
});

test("signing out everywhere hides the account in another browser, which keeps unsent code", async ({
  page,
  newPage,
}) => {
  const ada = await createAccount(page.request);
  const lessons = [{ lesson: "workqueue", readAt: 1 }];
  await post(page.request, "/api/progress/merge", { device: "phone", lessons });
  const library = await newPage();
  await preferPlainEditor(library);
  await signIn(library, ada, lab);
  await library.route("**/api/drafts/*", (route) => route.abort());
  await editor(library).fill("// unsent");
  const stored = () => library.evaluate(() => localStorage.getItem("reconcile-reader"));
  await expect.poll(stored).toMatch(/"lessons":\["workqueue"/);

  await page.goto("/en/settings");
  await press(page, account.settings.signOutEverywhere);
  await expect(page.getByText(account.settings.guest)).toBeVisible();
  await library.unrouteAll();

  await expect(library.getByRole("heading", { name: site.accountChanged.title })).toBeVisible();
  await expect(editor(library)).toBeHidden();
  expect(await stored()).not.toMatch(/Ada|workqueue/);
  await press(library, site.accountChanged.reload);
  await expect(editor(library)).toHaveValue(/class Queue/);
  await signIn(library, ada, lab);
  await expect(editor(library)).toHaveValue("// unsent");
  await expect.poll(() => codeInAccount(library)).toContain("unsent");
});

test("OIDC, an LMS and a mailed link ask new and existing accounts about a guest's work", async ({
  dataDir,
  newPage,
}) => {
  const port = await freePort();
  const url = `http://localhost:${port}`;
  const redirectUri = `${url}/api/auth/callback/oidc`;
  const provider = await startOidcProvider({ id: "reconcile", secret: "shared", redirectUri });
  provider.person = { sub: "1", email: "ada@example.org", email_verified: true, name: "Ada" };
  const siteKeys = async () => (await fetch(`${url}/api/lti/jwks`)).json();
  const lms = await new LtiPlatform("moodle", url, siteKeys).start();
  lms.course.members.push({ id: "teacher", role: "teacher", name: "Alan" });
  lms.sharesNames = true;
  let mail = "";
  const smtp = new SMTPServer({
    disabledCommands: ["STARTTLS", "AUTH"],
    disableReverseLookup: true,
    onData: async (stream, _session, done) => {
      // The body is quoted-printable, which breaks long lines.
      mail = (await readText(stream)).replaceAll("=\r\n", "");
      done();
    },
  });
  const listening = smtp.listen(0, "127.0.0.1");
  await once(listening, "listening");
  const server = await OwnServer.start(dataDir, port, {
    NEXTAUTH_URL: url,
    OIDC_ISSUER: provider.issuer,
    OIDC_CLIENT_ID: "reconcile",
    OIDC_CLIENT_SECRET: "shared",
    OIDC_NAME: "Campus",
    SMTP_URL: `smtp://127.0.0.1:${(listening.address() as AddressInfo).port}`,
    MAIL_FROM: "learn@example.org",
  });
  const page = await newPage({ baseURL: url });
  await preferPlainEditor(page);

  async function signInAtCampus(): Promise<void> {
    await page.goto("/en/sign-in");
    await hydrated(button(page, "Continue with Campus"));
    await press(page, "Continue with Campus");
  }

  async function launch(): Promise<void> {
    await page.goto(`${lms.url}/open?${lms.login("teacher")}`, { waitUntil: "commit" });
  }

  async function resetPassword(): Promise<void> {
    await page.goto("/en/forgot-password");
    await page.getByLabel(account.email).fill("ada@example.org");
    await press(page, account.reset.send);
    await expect.poll(() => mail).toContain("reset-password#");
    await page.goto(/http\S+#\S+/.exec(mail)![0]);
    await expect(page.getByLabel(account.email)).toHaveValue("ada@example.org");
    await page.getByLabel(account.settings.newPassword).fill("plum lantern river chalk");
    await press(page, account.reset.submit);
  }

  async function signOutForGood(name: string): Promise<void> {
    const cookies = await page.context().cookies(url);
    const cookie = cookies.map((each) => `${each.name}=${each.value}`).join("; ");
    const status = async () => (await fetch(`${url}/api/account`, { headers: { cookie } })).status;
    expect(await status()).toBe(200);
    await signOut(page, name);
    expect(await status()).toBe(401);
  }

  try {
    const admin = (await newPage({ baseURL: url })).request;
    await createAccount(admin, { adminToken: await server.adminToken() });
    await post(admin, "/api/lti/platforms", lms.registration);

    for (const [name, enter] of [
      ["Ada", signInAtCampus],
      ["Alan", launch],
    ] as const) {
      await typeInLab(page, `// by ${name}`);
      await enter();
      await confirmDialog(page, guestWork.yes);
      await expect(page.getByLabel(`${site.account}: ${name}`)).toBeVisible();
      await expect.poll(() => codeInAccount(page)).toContain(`by ${name}`);
      await signOutForGood(name);
    }

    await typeInLab(page, "// by a guest");
    for (const enter of [signInAtCampus, resetPassword]) {
      await enter();
      await confirmDialog(page, guestWork.no);
      expect(await codeInAccount(page)).not.toContain("by a guest");
      await signOutForGood("Ada");
    }

    await test.step("the LMS's session ends with the browser, and its unsent code waits", async () => {
      const alan = page.getByLabel(`${site.account}: Alan`);
      await launch();
      await confirmDialog(page, guestWork.no);
      await page.goto(lab);
      await expect(editor(page)).toHaveValue("// by Alan");
      expect(await codeInAccount(page)).not.toContain("by a guest");
      await page.route("**/api/drafts/*", (route) => route.abort());
      await editor(page).fill("// unsent");
      await expect(page.locator('[data-state="device"]')).toBeVisible();
      await page.goto("about:blank");
      for (const { name, expires } of await page.context().cookies())
        if (expires === -1) await page.context().clearCookies({ name });
      await page.unrouteAll();

      await page.goto(lab);
      await expect(editor(page)).toHaveValue("// by a guest");
      await expect(alan).toBeHidden();
      await page.goto("/en/sign-in");
      await expect(page.getByText(account.fromLms)).toBeVisible();

      await launch();
      await confirmDialog(page, guestWork.no);
      await expect.poll(() => codeInAccount(page)).toContain("unsent");
    });
  } finally {
    await server.stop("SIGKILL");
    provider.stop();
    lms.close();
    smtp.close();
  }
});
