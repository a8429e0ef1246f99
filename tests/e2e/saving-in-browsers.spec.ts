import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { type APIRequestContext, expect, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import type { DraftView } from "@/lib/progress/drafts";
import { browserOf } from "../browsers/chromium";
import { Firefox } from "../browsers/firefox";
import type { RunningBrowser, Tab } from "../browsers/tab";
import { WebKit } from "../browsers/webkit";
import { newCredentials } from "./helpers/api";
import { insecureHost } from "./helpers/insecure-host";

const words = messages.en.workspace;
const draftUrl = "/api/drafts/workqueue";
const editor = "window.monaco?.editor.getEditors()[0]";
const savedMark = '//*[@data-state="server"]';

/** A proxy in front of the site, because not every driver can take its browser offline. */
class Network {
  isDown = false;
  /** The browser's cookies, with which the test acts as the student's other device. */
  cookie = "";
  readonly server = createServer();

  /** Resolves with the proxy's port. */
  async start(site: URL): Promise<number> {
    this.server.on("request", (incoming, outgoing) => {
      if (this.isDown) return void outgoing.destroy();
      const { method, headers, url = "" } = incoming;
      // Saving needs no TypeScript, which would take seconds to start in each page.
      if (url.endsWith("/typescript.js")) return void outgoing.writeHead(404).end();
      this.cookie = headers.cookie ?? this.cookie;
      const { pathname, search } = new URL(url, site);
      const forwarded = request(site, { path: pathname + search, method, headers, agent: false });
      forwarded.on("response", (reply) =>
        reply.pipe(outgoing.writeHead(reply.statusCode!, reply.headers)),
      );
      forwarded.on("error", () => outgoing.destroy());
      incoming.pipe(forwarded);
    });
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    return (this.server.address() as AddressInfo).port;
  }
}

async function expectCode(tab: Tab, code: string): Promise<void> {
  const readCode = `${editor}?.getRawOptions().readOnly ? "" : (${editor}?.getValue() ?? "")`;
  // The evaluation fails while a page is being replaced.
  await expect.poll(() => tab.evaluate<string>(readCode).catch(String)).toContain(code);
}

/** Types at the start of the file. `nextStep` runs in the same task, before anything is stored. */
async function typeCode(tab: Tab, text: string, nextStep = ""): Promise<void> {
  await tab.evaluate(`(() => {
    ${editor}.setPosition({ lineNumber: 1, column: 1 });
    ${editor}.trigger("test", "type", ${JSON.stringify({ text })});
    ${nextStep}
  })()`);
}

async function checkSaving(
  { tab, inNewTab }: RunningBrowser,
  origin: string,
  network: Network,
  otherDevice: APIRequestContext,
): Promise<void> {
  const labUrl = `${origin}/en/labs/workqueue`;
  async function readDraft(): Promise<DraftView | null> {
    const headers = { cookie: network.cookie, connection: "close" };
    const response = await otherDevice.get(draftUrl, { headers });
    return ((await response.json()) as { draft: DraftView | null }).draft;
  }
  async function expectSaved(where: Tab, code: string): Promise<void> {
    await expectCode(where, code);
    await expect.poll(async () => (await readDraft())?.files["queue.ts"] ?? "").toContain(code);
    await where.sees(savedMark);
  }

  await test.step("sign up and type", async () => {
    await tab.open(`${origin}/en/sign-up`);
    expect(await tab.evaluate("isSecureContext")).toBe(!origin.includes(insecureHost));
    const body = JSON.stringify({ ...newCredentials(), name: "Ada" });
    const init = JSON.stringify({
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    expect(await tab.evaluate(`fetch("/api/account", ${init}).then(({ ok }) => ok)`)).toBe(true);
    await tab.open(labUrl);
    await expectCode(tab, "class Queue");
    await typeCode(tab, "// one ");
    await expectSaved(tab, "// one");
  });

  await test.step("two tabs", async () => {
    await inNewTab(async (second) => {
      await second.open(labUrl);
      await expectSaved(second, "// one");
      await typeCode(second, "// two ");
      await expectSaved(second, "// two // one");
    });
    await expectSaved(tab, "// two // one");
  });

  await test.step("a reload right after typing", async () => {
    await typeCode(
      tab,
      "// three ",
      "window.monaco = undefined; setTimeout(() => location.reload());",
    );
    await expectSaved(tab, "// three // two // one");
  });

  await test.step("leaving right after typing, and Back", async () => {
    await typeCode(tab, "// four ");
    await tab.open(`${origin}/en`);
    await tab.evaluate("void setTimeout(() => history.back())");
    await expectSaved(tab, "// four // three");
  });

  async function typeOffline(text: string): Promise<void> {
    network.isDown = true;
    await typeCode(tab, text);
    await tab.sees(`//*[@data-state="device"][contains(., "${words.save.link.offline}")]`);
  }

  await test.step("an outage", async () => {
    await typeOffline("// five ");
    network.isDown = false;
    await expectSaved(tab, "// five // four");
  });

  await test.step("a conflict", async () => {
    await typeOffline("// six ");
    const { files, revision } = (await readDraft())!;
    const response = await otherDevice.put(draftUrl, {
      headers: { cookie: network.cookie, "if-match": `"${revision}"` },
      data: { files: { ...files, "queue.ts": "// from the desk" }, device: "desk" },
    });
    await expect(response).toBeOK();
    network.isDown = false;
    await tab.click(`//*[@role="alert"]//button[contains(., "${words.save.choose}")]`);
    await tab.sees('//*[@role="dialog"][contains(., "desk")]');
    await tab.click(`//button[contains(., "${words.conflict.keepHere}")]`);
    await expectSaved(tab, "// six // five");
  });
}

// Only localhost is a secure context. Other specs use Chromium and WebKit there.
for (const [engine, host] of [
  [undefined, insecureHost],
  [Firefox, "localhost"],
  [WebKit, insecureHost],
] as const) {
  test(`the full editor saves in ${engine?.name ?? "Chromium"} on ${host}`, async ({
    context,
    request: otherDevice,
    baseURL,
  }) => {
    test.skip(engine?.missing !== undefined, engine?.missing);
    const network = new Network();
    const port = await network.start(new URL(baseURL!));
    const browser = await (engine ? engine.start(port) : browserOf(context));
    try {
      await checkSaving(browser, `http://${host}:${port}`, network, otherDevice);
    } finally {
      network.server.close();
      await browser.close();
    }
  });
}
