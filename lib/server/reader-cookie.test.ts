import { expect, test } from "vitest";
import { readerCookie } from "./reader-cookie";

const cookies = (all: Record<string, string>) => (name: string) => all[name];

test("a page's scripts learn that there is a session, and nothing that is worth anything", () => {
  const set = readerCookie(cookies({ "next-auth.session-token": "secret" }), false);
  expect(set).toMatchObject({ name: "reader", secure: false, path: "/" });
  expect(set?.value).toMatch(/^[\w-]{16}$/);
  expect(set?.value).not.toContain("secret");
});

test("it is set once, and anew when somebody else signs in or the session is renewed", () => {
  const one = readerCookie(cookies({ "__Secure-next-auth.session-token": "one" }), true);
  const with1 = { "__Secure-next-auth.session-token": "one", reader: one?.value ?? "" };
  expect(readerCookie(cookies(with1), true)).toBeNull();
  const two = readerCookie(cookies({ ...with1, "__Secure-next-auth.session-token": "two" }), true);
  expect(two?.value).not.toBe(one?.value);
});

test("it names the session's account, also in a browser that has an earlier release's cookie", () => {
  const session = { "next-auth.session-token": "secret" };
  const reader = readerCookie(cookies(session), false)?.value ?? "";
  expect(readerCookie(cookies({ ...session, reader }), false, "ada")?.value).toBe(`${reader}.ada`);
});

test("it goes with the session", () => {
  expect(readerCookie(cookies({ reader: "old" }), false)).toMatchObject({ value: "", maxAge: 0 });
  expect(readerCookie(cookies({}), false)).toBeNull();
});
