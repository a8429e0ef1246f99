import { spawn, type ChildProcess } from "node:child_process";
import { createRequire } from "node:module";
import { Builder, Capabilities, error, type WebElement } from "selenium-webdriver";
import type * as remote from "selenium-webdriver/remote";
import { freePort } from "@/scripts/shared/free-port";
import { program } from "@/scripts/shared/find-program";
import { miniBrowser } from "./mini-browser";
import { patience, visible, type Browser, type Tab } from "./tab";

// A folder, which an import cannot name.
const { DriverService } = createRequire(import.meta.url)(
  "selenium-webdriver/remote",
) as typeof remote;

const driver = program("WebKitWebDriver");
const browser = miniBrowser();
const screen = program("Xvfb");

const passing = [
  error.StaleElementReferenceError,
  error.ElementNotInteractableError,
  error.ElementClickInterceptedError,
];

/** WebKit as GTK's library has it, the engine of Safari, in the small browser that comes with it. It needs a screen: a virtual one. */
export const WebKit: Browser = {
  name: "WebKit",
  ...(driver && browser && screen
    ? {}
    : { missing: "WebKit is not installed here (apt-get install webkit2gtk-driver xvfb)" }),
  async start(proxyPort) {
    const { display, process: xvfb } = await startScreen(screen ?? "");
    const port = await freePort();
    const service = new DriverService(driver ?? "", {
      port,
      hostname: "127.0.0.1",
      args: [`--port=${port}`, "--host=127.0.0.1"],
      env: {
        ...process.env,
        DISPLAY: display,
        GDK_BACKEND: "x11",
        // Without a graphics card, the compositor uses Mesa's software driver, which can crash the page.
        WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      },
    });
    const stop = async () => {
      await service.kill();
      xvfb.kill();
    };
    try {
      const capabilities = new Capabilities({
        browserName: "MiniBrowser",
        ...(proxyPort && { proxy: { proxyType: "manual", httpProxy: `127.0.0.1:${proxyPort}` } }),
        "webkitgtk:browserOptions": { binary: browser, args: ["--automation"] },
      });
      const session = await new Builder()
        .disableEnvironmentOverrides()
        .usingServer(await service.start(patience))
        .withCapabilities(capabilities)
        .build();
      await session.manage().setTimeouts({ script: patience, pageLoad: patience });
      await session.manage().window().setRect({ x: 0, y: 0, width: 1280, height: 900 });
      /** Does it when the element can be seen, and again if that was not to be had at that moment: pages move while they load. */
      const once = async (xpath: string, act: (element: WebElement) => Promise<void>) => {
        await session.wait(
          async () => {
            try {
              const element = await session.executeScript<WebElement | null>(
                `return ${visible(xpath)}`,
              );
              if (element) await act(element);
              return element !== null;
            } catch (failure) {
              if (passing.some((kind) => failure instanceof kind)) return false;
              throw failure;
            }
          },
          patience,
          xpath,
        );
      };
      const tab: Tab = {
        open: (url) => session.get(url),
        // WebDriver cannot click inside a scrolled row, so a script clicks.
        click: (xpath) =>
          once(xpath, async (element) => {
            await session.executeScript("arguments[0].focus(); arguments[0].click()", element);
          }),
        sees: (xpath) => once(xpath, () => Promise.resolve()),
        evaluate: (expression) => session.executeScript(`return (${expression})`),
      };
      return {
        tab,
        async inNewTab(work) {
          const first = await session.getWindowHandle();
          // The driver would leave a tab hidden in the background.
          await session.switchTo().newWindow("window");
          await work(tab);
          await session.close();
          await session.switchTo().window(first);
        },
        close: async () => {
          await session.quit().finally(stop);
        },
      };
    } catch (error) {
      await stop();
      throw error;
    }
  },
};

/** Resolves when the server has chosen a display and told its number. */
function startScreen(executable: string): Promise<{ display: string; process: ChildProcess }> {
  const xvfb = spawn(
    executable,
    ["-displayfd", "3", "-nolisten", "tcp", "-screen", "0", "1400x1000x24"],
    { stdio: ["ignore", "ignore", "ignore", "pipe"] },
  );
  return new Promise((resolve, reject) => {
    xvfb.once("error", reject);
    xvfb.once("exit", (code) => {
      reject(new Error(`Xvfb ended with ${code}.`));
    });
    xvfb.stdio[3]?.once("data", (number: Buffer) => {
      resolve({ display: `:${number.toString().trim()}`, process: xvfb });
    });
  });
}
