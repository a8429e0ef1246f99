import { expect, it } from "vitest";
import { checkedAuthRequest } from "./auth-request";

const form = "application/x-www-form-urlencoded";

async function passedOn(type: string, body: string): Promise<string> {
  const init = { method: "POST", headers: { "content-type": type }, body };
  return (await checkedAuthRequest(new Request("http://site.test/api/auth/signout", init))).text();
}

it("passes a form on, without a callback URL that cannot be parsed", async () => {
  expect(await passedOn(form, "email=a&callbackUrl=%2Fen")).toBe("email=a&callbackUrl=%2Fen");
  expect(await passedOn(form, "email=a&callbackUrl=%2Fa%0Ab")).toBe("email=a");
  expect(await passedOn("application/json", '{"email":"a","callbackUrl":7}')).toBe("email=a");
});

it.each([
  ["broken JSON", "application/json", "{", "bad-request"],
  ["a NUL", form, "email=%00", "nul-character"],
  ["a large body", form, "x".repeat(64_001), "too-large"],
])("refuses %s", (_what, type, body, code) =>
  expect(passedOn(type, body)).rejects.toMatchObject({ code }),
);

it("drops such a callback URL from the query too", async () => {
  const init = { method: "POST", headers: { "content-type": form }, body: "" };
  const request = new Request("http://site.test/api/auth/signout?a=1&callbackUrl=%2Fa%0Ab", init);
  expect((await checkedAuthRequest(request)).nextUrl.search).toBe("?a=1");
});
