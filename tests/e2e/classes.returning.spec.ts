/** A student comes back to assigned work: after signing in, on another device, or on a slow network. */
import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as goals } from "@/lib/i18n/messages/goals";
import { en as steps } from "@/lib/i18n/messages/next-step";
import { submit } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { test } from "./helpers/fixtures";
import { hold } from "./helpers/hold";
import { hydrated } from "./helpers/hydrated";
import { manifestOf, referenceOf } from "./helpers/lab";
import { mainButton, pressMain } from "./helpers/main-button";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { claimGuestWork } from "./helpers/sign-up";

const labPage = "/en/labs/workqueue";
const assignment = { item: "stage:workqueue:queue", points: 5, due: "2040-01-01T23:59" };
const queue = referenceOf("workqueue")["queue.ts"]!;
const viewport = { width: 1366, height: 650 };

async function otherDeviceOf(page: Page) {
  return { viewport, storageState: { cookies: await page.context().cookies(), origins: [] } };
}

test("a guest's complete work is shown as not submitted, until they press the main button", async ({
  classroom,
  newPage,
}) => {
  await classroom.act("assign", assignment);
  const laptop = await newPage({ viewport });
  await preferPlainEditor(laptop);
  await laptop.goto(labPage);
  await replaceFile(laptop, "queue.ts", queue);
  await pressMain(laptop, "Run");
  await expect(laptop.locator("[data-success]")).toBeVisible();
  await laptop.goto("/en/about");

  await classroom.enroll(laptop.request, "Ada");
  await laptop.goto(`/en${classroom.path}`);
  await claimGuestWork(laptop);
  await expect(laptop.getByText(goals.unsubmitted)).toBeVisible();

  const phone = await newPage(await otherDeviceOf(laptop));
  await preferPlainEditor(phone);
  for (const path of [labPage, "/en", `/en${classroom.path}`, "/en/progress"]) {
    await phone.goto(path);
    await expect(phone.getByText(goals.unsubmitted, { exact: true })).toBeVisible();
    await expect(mainButton(phone)).toHaveText([/Submit/]);
  }
  await expectAccessibleInBothThemes(phone);
  expect((await (await phone.request.get("/api/submissions")).json()).submissions).toEqual([]);

  await pressMain(phone, /Submit/);
  await expect(
    phone.locator("#workspace-results").getByText(/verified, 5 of 5 points/),
  ).toBeVisible();
  await expect(mainButton(phone)).toHaveText([goals.toClass]);
});

test("no page suggests a step before it knows the student's classes", async ({
  classroom,
  newPage,
}) => {
  await classroom.act("assign", assignment);
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  const release = await hold(student, "**/api/classes/next");
  await student.goto("/en/progress");
  await expect(student.getByText(steps.pending)).toBeVisible();
  await expect(mainButton(student)).toHaveCount(0);

  release();
  await expect(mainButton(student)).toHaveAttribute("href", "/en/learn/workqueue");
});

const requests = [
  /\/api\/progress$/,
  /\/api\/drafts\/workqueue$/,
  /\/api\/classes\/labs\//,
  /\/api\/classes\/next$/,
  /\/api\/submissions\?/,
  /\/api\/submissions\/[^/]+$/,
];

/** Records each text that is untrue for this student, however briefly the page shows it. */
async function watchForUntruths(page: Page): Promise<string[]> {
  const seen: string[] = [];
  const untruths = [
    "but not submitted",
    "edited on another device",
    goals.failed,
    messages.en.workspace.stage.saved,
  ];
  await page.exposeFunction("noteUntruth", (text: string) => seen.push(text));
  await page.addInitScript((texts) => {
    const { noteUntruth } = window as unknown as { noteUntruth: (text: string) => void };
    const observer = new MutationObserver(() => {
      const shown = document.querySelector("main")?.textContent ?? "";
      for (const text of texts) if (shown.includes(text)) noteUntruth(text);
    });
    observer.observe(document, { subtree: true, childList: true, characterData: true });
  }, untruths);
  return seen;
}

test("a lab's page opens the same, whichever request is slow and then fails once", async ({
  classroom,
  newPage,
}) => {
  await classroom.act("assign", assignment);
  await classroom.act("assign", { item: "lab:informer", due: "2040-02-01T23:59" });
  const laptop = await newPage();
  await classroom.enroll(laptop.request, "Ada");
  const submitted = { ...manifestOf("workqueue").starter, "queue.ts": queue };
  await submit(laptop.request, submitted);

  const files = Object.fromEntries(
    Object.entries(submitted).map(([path, text]) => [path, `${text}// newer\n`]),
  );
  await laptop.request.put("/api/drafts/workqueue", {
    data: { files, device: "laptop" },
    headers: { "if-match": '"0"' },
  });

  for (const request of requests) {
    await test.step(request.source, async () => {
      const phone = await newPage(await otherDeviceOf(laptop));
      await preferPlainEditor(phone);
      await phone.clock.install();
      const untruths = await watchForUntruths(phone);
      const held = Promise.withResolvers<() => Promise<void>>();
      await phone.route(request, (route) => held.resolve(() => route.abort()), { times: 1 });

      await phone.goto(labPage);
      const fail = await held.promise;
      await hydrated(phone.getByRole("button", { name: "Run", exact: true }));
      await phone.clock.runFor(6_000);
      await fail();

      await expect(mainButton(phone)).toHaveAttribute("href", "/en/learn/informer");
      await expect(phone.locator("#workspace-editor textarea:visible")).toHaveValue(
        /\/\/ newer\n$/,
      );
      expect(untruths).toEqual([]);
      await phone.close();
    });
  }
});
