import * as fc from "fast-check";
import { parseConnectionUrl } from "nodemailer/lib/shared";
import { parse } from "pg-connection-string";
import { describe, expect, it } from "vitest";
import { readEnvironment } from "./environment";

const mail = { MAIL_FROM: "a@example.org", NEXTAUTH_URL: "https://example.org" };
/** Without two hex digits in a row, which after a % would be an escape. */
const passwords = fc
  .tuple(
    fc.constantFrom("", "25", "x"),
    fc.string({ unit: fc.constantFrom(..."xy#/?@:$%\\&+!'\"<[] é"), minLength: 1, maxLength: 5 }),
  )
  .map((parts) => parts.join(""));

describe.each([
  {
    name: "SMTP_URL",
    url: (password: string) => `smtp://ada:${password}@server:587`,
    received(url: string) {
      const { host, auth } = parseConnectionUrl(url) as { host?: string; auth?: { pass?: string } };
      return { host, password: auth?.pass };
    },
  },
  {
    name: "DATABASE_URL",
    url: (password: string) => `postgresql://ada:${password}@server/site`,
    received: parse,
  },
])("a password in $name", ({ name, url, received }) => {
  const check = (value: string) =>
    readEnvironment({ ...mail, SMTP_URL: "smtp://a", [name]: value });

  it("reaches the client whole, or is refused with the advice to encode it", async () => {
    await fc.assert(
      fc.property(passwords, (password) => {
        try {
          check(url(password));
        } catch (error) {
          return void expect(String(error)).toMatch(new RegExp(`${name}: .*Percent-encode`));
        }
        expect(received(url(password))).toMatchObject({ host: "server", password });
      }),
      { seed: 1, numRuns: 500, examples: [["25#a$b/c"]] },
    );
  });

  it("is accepted once it is encoded", async () => {
    await fc.assert(
      fc.property(passwords.map(encodeURIComponent), (password) => void check(url(password))),
      { seed: 1 },
    );
  });
});

it.each([
  { SMTP_URL: "smtps://ada@example.org:p@ss@mail.example.org", ...mail },
  { SMTP_URL: "smtp://mail.example.org:25?name=ada@example.org", ...mail },
  { DATABASE_URL: "postgresql://db/site?sslmode=require&user=ada@example.org" },
  { DATABASE_URL: "postgresql://ada:100%@/site?host=/run/postgresql" },
  { DATABASE_URL: "file:///srv/ada@example.org/site.db" },
])("accepts %j", (source) => {
  expect(readEnvironment(source)).toMatchObject(source);
});
