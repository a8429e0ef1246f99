import { expect, test } from "vitest";
import { readerCookie } from "./reader-cookie";

const cookies = (all: Record<string, string>) => (name: string) => all[name];

test("a page's scripts learn that there is a session, and nothing that is worth anything", () => {
  const set = readerCookie(cookies({ "next-auth.session-token": "secret" }), false);
  expect(set).toMatchObject({ name: "reader", secure: false, path: "/" });
  expect(set?.value).toMatch(/^[\w-]{16}$/);
  expect(set?.value).not.toContain("secret");
});

test("it is set once, and again when somebody else signs in", () => {
  const one = readerCookie(cookies({ "__Secure-next-auth.session-token": "one" }), true);
  const with1 = { "__Secure-next-auth.session-token": "one", reader: one?.value ?? "" };
  expect(readerCookie(cookies(with1), true)).toBeNull();
  const two = readerCookie(cookies({ ...with1, "__Secure-next-auth.session-token": "two" }), true);
  expect(two?.value).not.toBe(one?.value);
});

test("it names the session's account, and stays the same for a renewed token", () => {
  const claim = { userId: "ada", sessionVersion: 1, sessionId: "first" };
  const reader = readerCookie(cookies({ "next-auth.session-token": "one" }), false, claim)!.value;
  expect(reader).toMatch(/^[\w-]{16}\.ada$/);

  const renewed = cookies({ "next-auth.session-token": "two", reader });
  expect(readerCookie(renewed, false, claim)).toBeNull();
});

test("it goes with the session", () => {
  expect(readerCookie(cookies({ reader: "old" }), false)).toMatchObject({ value: "", maxAge: 0 });
  expect(readerCookie(cookies({}), false)).toBeNull();
});
