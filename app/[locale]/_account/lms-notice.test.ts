// @isolated
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { processState } from "@/lib/config/process-state";
import * as account from "@/lib/i18n/messages/account";
import { onEachDatabase } from "@/tests/helpers/databases";
import { LmsNotice } from "./lms-notice";

const render = async () => renderToStaticMarkup(await LmsNotice({ locale: "en" }));

onEachDatabase("the way back in for somebody from an LMS", (databases) => {
  it("is shown only on a site that has an LMS, and does not name it", async () => {
    const db = (processState.database = await databases.fresh());
    expect(await render()).toBe("");

    const url = "https://lms.example";
    const urls = { issuer: url, authUrl: url, tokenUrl: url, jwksUrl: url };
    const data = { name: "Campus", clientId: "1", deployments: "*", ...urls };
    await db.ltiPlatform.create({ data });
    expect(await render()).toContain(account.en.fromLms);
    expect(await render()).not.toContain("Campus");
  });

  it("does not keep the page from opening when the database is down", async () => {
    const count = vi.fn().mockRejectedValue(new Error("The database is down."));
    processState.database = { ltiPlatform: { count } } as never;
    expect(await render()).toBe("");
  });
});
