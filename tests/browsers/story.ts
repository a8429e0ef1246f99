import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import path from "node:path";
import lab from "@/labs/workqueue/lab";
import { messages } from "@/lib/i18n/messages";
import { en as guestWork } from "@/lib/i18n/messages/guest-work";
import type { Tab } from "./tab";

const solution = path.join(import.meta.dirname, "..", "..", "labs", "workqueue", "solution");
const files = lab.files.filter((file) => !file.readonly).map((file) => file.path);
const reference = (file: string) => readFileSync(path.join(solution, file), "utf8");
const words = messages.en;

const button = (text: string) => `//button[normalize-space()="${text}"]`;
const anywhere = (text: string) => `//*[text()[contains(., "${text}")]]`;
const labelled = (text: string) => `//*[@aria-label="${text}"]`;

/** What everybody does here, in any browser and at any address: read, write, fail, pass, sign up, submit, reload. */
export async function studentsStory(
  tab: Tab,
  site: string,
  step: (what: string, act: () => Promise<void>) => Promise<void>,
): Promise<void> {
  const write = async (file: string, text: string) => {
    await tab.click(`//*[@role="tab"][contains(., "${file}")]`);
    await fill(tab, labelled(words.workspace.edit.label.replace("{file}", file)), text);
  };

  await step("a guest comes from the first page to the lesson and its lab", async () => {
    await tab.open(`${site}/en`);
    await tab.evaluate(
      `localStorage.setItem("reconcile.editor", JSON.stringify({ editor: "plain" }))`,
    );
    await tab.click(`//main//a[@href="/en/course"]`);
    await tab.click(`//main//a[@href="/en/learn/workqueue"]`);
    await tab.click(
      `//section[starts-with(@aria-label, "${words.lesson.lab.heading}")]//a[@href="/en/labs/workqueue"]`,
    );
    await tab.sees(button(words.workspace.run.run));
  });

  await step("a mistake is shown at its line of the student's own file", async () => {
    const right = "return this.queue.length;";
    const text = reference("queue.ts");
    const line = text.slice(0, text.indexOf(right)).split("\n").length;
    for (const file of files) {
      await write(
        file,
        file === "queue.ts"
          ? text.replace(right, "return this.queue.items.length;")
          : reference(file),
      );
    }
    await tab.click(button(words.workspace.run.run));
    const place = words.workspace.results.place
      .replace("{file}", "queue.ts")
      .replace("{line}", String(line));
    await tab.sees(button(words.workspace.results.goTo.replace("{place}", place)));
  });

  await step("the right code passes every test", async () => {
    await write("queue.ts", reference("queue.ts"));
    await tab.click(button(words.workspace.run.run));
    await tab.sees(anywhere(words.workspace.results.allPassed));
  });

  await step("an edit in the page's last moment is there on the next visit", async () => {
    await tab.click(labelled(words.workspace.edit.label.replace("{file}", "queue.ts")));
    // The browser suspends the page in its back/forward cache while the page saves.
    await tab.evaluate(`void addEventListener("beforeunload", () => {
      document.activeElement.setSelectionRange(0, 0);
      document.execCommand("insertText", false, "// last edit\\n");
    })`);
    await tab.open(`${site}/en/about`);
    await tab.open(`${site}/en/labs/workqueue`);
    await isThere(tab, "// last edit");
    // The browser asks before it leaves a page that is still saving.
    await tab.sees(anywhere(words.workspace.save.device));
  });

  await step("it is still there after a reload, and comes along to an account", async () => {
    await tab.open(`${site}/en/labs/workqueue`);
    await isThere(tab);
    await tab.open(`${site}/en/sign-up?next=/en/labs/workqueue`);
    // Sent before the page's scripts have taken it over, the form would only load the page again.
    await until(tab, `document.querySelector("next-route-announcer")`);
    await fill(tab, `//input[@name="name"]`, "Ada");
    await fill(tab, `//input[@name="email"]`, `${randomUUID()}@example.org`);
    await fill(tab, `//input[@name="newPassword"]`, "tin whistle orbit lamp");
    await tab.click(anywhere(guestWork.claim));
    await tab.click(button(words.account.signUp.submit));
    await isThere(tab);
    await tab.sees(anywhere(words.workspace.save.server));
  });

  await step("the server grades the same files and records the pass", async () => {
    await tab.click(button(words.workspace.submit.submit));
    await tab.sees(anywhere(words.workspace.submit.passed));
    await tab.open(`${site}/en/labs/workqueue`);
    await tab.sees(anywhere(words.workspace.save.gradedPassed));
    await isThere(tab);
  });
}

/** Resolves when the editor shows a text, by default a line of the reference. */
async function isThere(tab: Tab, text = "return this.queue.length;"): Promise<void> {
  await tab.click(`//*[@role="tab"][contains(., "queue.ts")]`);
  await until(
    tab,
    `[...document.querySelectorAll("textarea")].some(({ value }) => value.includes(${JSON.stringify(text)}))`,
  );
}

async function until(tab: Tab, condition: string): Promise<void> {
  await tab.evaluate(`new Promise((resolve) => {
    const look = () => ${condition} ? resolve(null) : setTimeout(look, 50);
    look();
  })`);
}

/** Puts a text in the place of what a field has, as a paste does. */
async function fill(tab: Tab, xpath: string, text: string): Promise<void> {
  await tab.click(xpath);
  await tab.evaluate(
    `(document.activeElement.select(), document.execCommand("insertText", false, ${JSON.stringify(text)}))`,
  );
}
