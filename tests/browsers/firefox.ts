import puppeteer from "puppeteer-core";
import { program } from "@/scripts/shared/find-program";
import { patience, visible, type Browser } from "./tab";

const firefox = program("firefox-esr", "firefox");

/** The Firefox that is installed, driven over WebDriver BiDi. */
export const Firefox: Browser = {
  name: "Firefox",
  ...(firefox ? {} : { missing: "Firefox is not installed here (apt-get install firefox-esr)" }),
  async start() {
    const browser = await puppeteer.launch({
      browser: "firefox",
      executablePath: firefox ?? "",
      headless: true,
      timeout: patience,
      protocolTimeout: patience,
      defaultViewport: { width: 1280, height: 900 },
    });
    const page = await browser.newPage();
    page.setDefaultTimeout(patience);
    const seen = (xpath: string) =>
      page.locator(Function(`return ${visible(xpath)}`) as () => Element);
    return {
      tab: {
        open: async (url) => {
          await page.goto(url);
        },
        click: (xpath) => seen(xpath).click(),
        sees: async (xpath) => {
          await seen(xpath).wait();
        },
        evaluate: async <T>(expression: string) => (await page.evaluate(expression)) as T,
      },
      close: () => browser.close(),
    };
  },
};
