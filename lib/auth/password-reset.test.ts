import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { SMTPServer } from "smtp-server";
import { expect, it, onTestFinished, vi } from "vitest";
import { mailResetLink } from "./password-reset";
import type { UserRow } from "./viewer";

const user = {
  id: "1",
  email: "ada@example.org",
  name: "Ada",
  locale: "en",
  settings: "{}",
} as UserRow;

/** Sends a link through a server that accepts passwords in clear text too, and returns what the server and the log saw. */
async function mail(
  offersTls: boolean,
  query: string,
  host = "127.0.0.1",
  MAIL_FROM = "learn@example.org",
) {
  const from: string[] = [];
  const logins: { password: unknown; secure: boolean }[] = [];
  const smtp = new SMTPServer({
    disabledCommands: offersTls ? [] : ["STARTTLS"],
    allowInsecureAuth: true,
    disableReverseLookup: true,
    onAuth({ password }, { secure }, done) {
      logins.push({ password, secure });
      done(null, { user: "site" });
    },
    onMailFrom({ address }, _session, done) {
      from.push(address);
      done();
    },
    onData: (stream, _session, done) => void stream.resume().once("end", done),
  });
  const server = smtp.listen(0, host);
  onTestFinished(() => void smtp.close());
  await once(server, "listening");
  const log = vi.spyOn(console, "error").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const sent = await mailResetLink(user, "/en/reset-password#token", {
    SMTP_URL: `smtp://site:p%23ss@${host}:${(server.address() as AddressInfo).port}${query}`,
    MAIL_FROM,
    NEXTAUTH_URL: "https://learn.example.org",
  }).then(
    () => true,
    () => false,
  );
  return { sent, logins, from, logged: log.mock.calls[0]?.[0] as unknown };
}

// Only Linux has a second loopback address, which here stands for another machine.
it.runIf(process.platform === "linux")(
  "keeps the password from a server that offers no TLS, and logs why",
  async () => {
    for (const query of ["", "?name=learn.example.org"]) {
      expect(await mail(false, query, "127.0.0.2")).toEqual({
        sent: false,
        logins: [],
        from: [],
        logged: expect.stringContaining("STARTTLS"),
      });
    }
  },
);

it("sends the password after STARTTLS", async () => {
  // The test server's certificate is self-signed.
  expect(await mail(true, "?tls.rejectUnauthorized=false")).toMatchObject({
    sent: true,
    logins: [{ password: "p#ss", secure: true }],
  });
});

it("sends it in clear text to a relay on this machine, or if the host has asked for that", async () => {
  const clear = { sent: true, logins: [{ password: "p#ss", secure: false }] };
  expect(await mail(false, "")).toMatchObject(clear);
  if (process.platform === "linux")
    expect(await mail(false, "?requireTLS=false", "127.0.0.2")).toMatchObject(clear);
});

it("sends from the address in a setting that has kept its quotes", async () => {
  const { from } = await mail(false, "", "127.0.0.1", "'Course <learn@example.org>'");
  expect(from).toEqual(["learn@example.org"]);
});

it.skipIf(process.platform === "win32")(
  "hands the message to a sendmail program, if the URL asks for that",
  async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "reconcile-mail-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const program = path.join(folder, "sendmail");
    writeFileSync(program, '#!/bin/sh\n{ echo "$@"; cat; } > "$0.out"\n', { mode: 0o755 });
    await mailResetLink(user, "/en/reset-password#token", {
      SMTP_URL: `smtp://localhost:1?sendmail=true&path=${encodeURIComponent(program)}`,
      MAIL_FROM: "learn@example.org",
      NEXTAUTH_URL: "https://learn.example.org",
    });
    const received = readFileSync(`${program}.out`, "utf8");
    expect(received).toContain("-f learn@example.org ada@example.org");
    expect(received).toContain("/en/reset-password#token");
  },
);

it("gives up on a mail server that greets and then falls silent", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const logged = vi.spyOn(console, "error").mockImplementation(() => undefined);
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => {
    vi.useRealTimers();
    logged.mockRestore();
    server.close();
  });

  const outcome = mailResetLink(user, "/link", {
    SMTP_URL: `smtp://127.0.0.1:${(server.address() as AddressInfo).port}`,
    MAIL_FROM: "learn@example.org",
    NEXTAUTH_URL: "https://learn.example.org",
  }).catch((error: unknown) => error);
  const [socket] = (await once(server, "connection")) as [Socket];
  socket.write("220 mail.example.org\r\n");
  await once(socket, "data");
  await vi.advanceTimersByTimeAsync(60_000);
  socket.destroy();

  expect(await outcome).toMatchObject({ code: "mail-failed" });
  expect(String(logged.mock.calls[0])).toContain("did not answer within 45 s");
});
