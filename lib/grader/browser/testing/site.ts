import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { build } from "esbuild";
import { chromium, type Browser } from "@playwright/test";
import { contentSecurityPolicy } from "@/lib/config/security-headers";
import { findChromium } from "@/scripts/dev-tools/chromium";
import { root } from "@/scripts/launcher/root.mjs";
import { chromiumFlags } from "@/scripts/dev-tools/chromium-flags";
import { readSandboxIndex } from "../assets.server";

/** A script that defines `grader.createBrowserGrader` and `grader.createPreviewRunner`. */
export async function graderScript(): Promise<string> {
  const client = await build({
    stdin: {
      contents: 'export * from "./client"; export * from "./preview";',
      resolveDir: path.join(root, "lib/grader/browser"),
    },
    bundle: true,
    write: false,
    format: "iife",
    globalName: "grader",
    platform: "browser",
    target: "es2022",
    logLevel: "error",
  });
  return client.outputFiles[0]?.text ?? "";
}

/** Serves one page with the real site's security policy and {@link graderScript}. */
export async function startSite(): Promise<{ readonly url: string; readonly server: Server }> {
  const page = `<!doctype html><meta charset="utf-8"><title>test</title><body><script nonce="test">${await graderScript()}</script>`;
  const server = createServer((request, response) => {
    void answer(request.url ?? "/", page).then(({ status = 200, headers, body }) =>
      response.writeHead(status, headers).end(body),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, server };
}

export const lacksChromium = findChromium() === undefined;

export function startBrowser(flags: readonly string[] = []): Promise<Browser> {
  return chromium.launch({ executablePath: findChromium(), args: [...chromiumFlags, ...flags] });
}

interface Answer {
  readonly status?: number;
  readonly headers: Record<string, string>;
  readonly body: string;
}

async function answer(url: string, page: string): Promise<Answer> {
  if (url === "/") {
    return {
      headers: {
        "content-type": "text/html",
        "content-security-policy": contentSecurityPolicy("test", false),
      },
      body: page,
    };
  }
  if (url.startsWith("/sandbox/")) {
    const { version, html, policy } = await readSandboxIndex();
    if (url === `/sandbox/${version}`) {
      return {
        headers: { "content-type": "text/html", "content-security-policy": policy },
        body: html,
      };
    }
  }
  try {
    if (/^\/_reconcile\/[\w./-]+\.js(on)?$/.test(url)) {
      return {
        headers: { "content-type": url.endsWith(".js") ? "text/javascript" : "application/json" },
        body: readFileSync(path.join(root, "public", url), "utf8"),
      };
    }
  } catch {
    // Respond with 404.
  }
  return { status: 404, headers: { "content-type": "text/plain" }, body: "not found" };
}
