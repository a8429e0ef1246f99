import type * as nodeCrypto from "node:crypto";
import { scryptSync } from "node:crypto";
import { expect, it, onTestFinished, vi } from "vitest";
import { deleteAccount } from "@/lib/classes/members/delete-account";
import { siteOf } from "@/lib/classes/testing";
import type { Problem } from "@/lib/i18n/problem";
import { onEachDatabase } from "@/tests/helpers/databases";
import { changePassword, signIn, signUp } from "./accounts";
import { claimAdmin, ensureAdminToken } from "./admin-token";
import { type ExternalIdentity, signInExternally } from "./external";
import { createResetLink, resetPassword } from "./password-reset";
import { countAttempt, countGuess, countHere } from "./rate-limit";
import { viewerOf, viewerOfSession } from "./viewer";

// How much work a sign-in does, counted instead of timed: a clock would make the test depend on the machine.
const derivations = vi.hoisted(() => ({ count: 0, costs: [] as string[] }));
vi.mock("node:crypto", async (original) => {
  const crypto = await original<typeof nodeCrypto>();
  const scrypt = (
    password: string,
    salt: Buffer,
    length: number,
    options: { N: number; r: number; p: number; maxmem: number },
    done: (error: Error | null, key: Buffer) => void,
  ) => {
    derivations.count += 1;
    derivations.costs.push(`${options.N} ${options.r} ${options.p}`);
    // Cheaper than in earnest; what is looked at is that it is called alike.
    crypto.scrypt(password, salt, length, { ...options, N: 16 }, done);
  };
  return { ...crypto, scrypt };
});

const password = "tide lantern orbit maple";
const ada = { email: "Ada@Example.org ", password, name: "Ada" };
const identity: ExternalIdentity = {
  provider: "oidc",
  providerAccountId: "1",
  email: "ada@example.org",
  emailVerified: true,
  name: "Ada",
};

onEachDatabase("accounts", (databases) => {
  it("sign in with the address in any case, and not with another password", async () => {
    const db = await databases.fresh();
    const viewer = await signUp(db, ada, "192.0.2.1");
    expect(viewer).toMatchObject({ email: "ada@example.org", role: "student", hasPassword: true });
    expect((await signIn(db, { email: "ADA@example.org", password }, "a")).id).toBe(viewer.id);
    await expect(
      signIn(db, { email: "ada@example.org", password: `${password}!` }, "a"),
    ).rejects.toMatchObject({ code: "credentials-wrong" });
    expect((await db.user.findFirstOrThrow()).passwordHash).toMatch(/^scrypt\$16384\$8\$5\$/);
  });

  it("take a new password from a reset link for 24 hours", async () => {
    const db = await databases.fresh();
    const { id } = await signUp(db, ada, "a");
    const before = Date.now();
    const link = await createResetLink(db, await db.user.findUniqueOrThrow({ where: { id } }));
    const day = 24 * 3_600_000;
    const resetAt = (time: number) =>
      resetPassword(db, link.split("#")[1] ?? "", `${password}!`, new Date(time));
    await expect(resetAt(Date.now() + day)).rejects.toMatchObject({ code: "reset-link-invalid" });
    await expect(resetAt(before + day - 1)).resolves.toMatchObject({ id });
  });

  it("sign in at once after a reset, wherever the wrong guesses came from", async () => {
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const db = await databases.fresh();
    const { id } = await signUp(db, ada, "a");
    const next = { email: ada.email, password: `${password}!` };
    const attempts = [() => signIn(db, next, "school"), () => signIn(db, next, "home", "laptop")];
    for (const attempt of attempts) {
      for (let n = 0; n < 5; n += 1) await attempt().catch(() => undefined);
      await expect(attempt()).rejects.toMatchObject({ code: "too-many-requests" });
    }
    const link = await createResetLink(db, await db.user.findUniqueOrThrow({ where: { id } }));
    await resetPassword(db, link.split("#")[1] ?? "", next.password);
    for (const attempt of attempts) expect(await attempt()).toMatchObject({ id });
  });

  it("sign in with the hash of an earlier release, which is then made anew", async () => {
    const db = await databases.fresh();
    const { id } = await signUp(db, ada, "a");
    const salt = Buffer.from("sixteen bytes ok");
    const key = scryptSync(password, salt, 32, { N: 16, r: 8, p: 2 });
    const old = `scrypt$65536$8$2$${salt.toString("base64url")}$${key.toString("base64url")}`;
    await db.user.update({ where: { id }, data: { passwordHash: old } });
    for (const _time of ["with the old one", "with the new one"]) {
      expect((await signIn(db, { email: ada.email, password }, "a")).id).toBe(id);
      expect((await db.user.findFirstOrThrow()).passwordHash).toMatch(/^scrypt\$16384\$8\$5\$/);
    }
  });

  it("answer alike, for the same work, whether the account exists, has no password, or the password is wrong", async () => {
    const db = await databases.fresh();
    await signUp(db, ada, "a");
    await signInExternally(db, { ...identity, email: "no-password@example.org" }, null);
    await expect(signIn(db, { email: "warm-up@example.org", password }, "a")).rejects.toThrow();
    const work = async (email: string, attempt: string) => {
      derivations.count = 0;
      derivations.costs = [];
      await expect(signIn(db, { email, password: attempt }, "a")).rejects.toMatchObject({
        code: "credentials-wrong",
      });
      return [derivations.count, ...derivations.costs];
    };
    const wrong = await work("ada@example.org", "another password");
    expect(wrong).toEqual([1, "16384 8 5"]);
    expect(await work("nobody@example.org", "another password")).toEqual(wrong);
    expect(await work("no-password@example.org", "another password")).toEqual(wrong);
    expect(await work("ada@example.org", "x".repeat(10_000))).toEqual(wrong);
  });

  it("are guarded against guessing, which keeps nobody else at the same address out, nor the owner on a device of theirs", async () => {
    // The waits between guesses must not run out on a slow machine.
    vi.useFakeTimers({ toFake: ["Date"] });
    onTestFinished(() => void vi.useRealTimers());
    const db = await databases.fresh();
    await signUp(db, ada, "school");
    await signUp(db, { ...ada, email: "grace@example.org" }, "school");
    const attempt = (email: string, tried: string, address = "school", device?: string) =>
      signIn(db, { email, password: tried }, address, device).then(
        () => "in",
        (error: Problem) => error.code,
      );
    const guesses: string[] = [];
    for (let n = 0; n < 300; n += 1)
      guesses.push(await attempt("ada@example.org", "wrong password"));
    expect([...new Set(guesses)]).toEqual(["credentials-wrong", "too-many-requests"]);
    // Even the right password waits.
    expect(await attempt("ada@example.org", password)).toBe("too-many-requests");
    expect(await attempt("grace@example.org", password)).toBe("in");
    expect(await attempt("ada@example.org", password, "home")).toBe("in");
    expect(await attempt("ada@example.org", password, "school", "ada's laptop")).toBe("in");
  });

  it.each([
    ["password-short", { password: "nine char" }],
    ["password-long", { password: "x1".repeat(65) }],
    ["password-common", { password: "Password123" }],
    ["password-common", { password: "abcabcabcabc" }],
    ["password-common", { password: "ada.byron1", email: "ada.byron@example.org" }],
    ["email-invalid", { email: "ada at example" }],
    ["name-invalid", { name: "  " }],
  ])("are refused with %s", async (code, part) => {
    const db = await databases.fresh();
    await expect(signUp(db, { ...ada, ...part }, "a")).rejects.toMatchObject({ code });
    expect(await db.user.count()).toBe(0);
  });

  it("are one an address, though two sign up at the same moment", async () => {
    const db = await databases.fresh();
    const outcomes = await Promise.allSettled([signUp(db, ada, "a"), signUp(db, ada, "b")]);
    expect(outcomes.map((outcome) => outcome.status).sort()).toEqual(["fulfilled", "rejected"]);
    expect(outcomes.find((outcome) => outcome.status === "rejected")).toMatchObject({
      reason: { code: "email-taken" },
    });
  });

  it("end all sessions when the password changes, which takes the current one", async () => {
    const db = await databases.fresh();
    const viewer = await signUp(db, ada, "a");
    const session = { userId: viewer.id, sessionVersion: 1 };
    expect(await viewerOfSession(db, session)).toEqual(viewer);
    await expect(
      changePassword(db, viewer, { current: "not it at all", next: "another good one" }),
    ).rejects.toMatchObject({ code: "password-wrong" });
    await changePassword(db, viewer, { current: password, next: "quiet copper river ninety" });
    expect(await viewerOfSession(db, session)).toBeNull();
    expect(
      (await signIn(db, { email: viewer.email, password: "quiet copper river ninety" }, "a")).id,
    ).toBe(viewer.id);
  });

  it("are deleted with all that is theirs, and their sessions are worth nothing", async () => {
    const db = await databases.fresh();
    const viewer = await signUp(db, ada, "a");
    await db.draft.create({
      data: {
        userId: viewer.id,
        lab: "l",
        revision: 1,
        files: "{}",
        filesHash: "h",
        device: "d",
        updatedAt: new Date(),
      },
    });
    await expect(deleteAccount(siteOf(db), viewer, {})).rejects.toMatchObject({
      code: "password-wrong",
    });
    await deleteAccount(siteOf(db), viewer, { password });
    expect([await db.user.count(), await db.draft.count()]).toEqual([0, 0]);
    expect(await viewerOfSession(db, { userId: viewer.id, sessionVersion: 1 })).toBeNull();
  });
});

onEachDatabase("the first admin", (databases) => {
  it("is whoever has the printed token, once, also when two use it at the same moment", async () => {
    const db = await databases.fresh();
    const token = await ensureAdminToken(db);
    if (!token) throw new Error("no token");
    const outcomes = await Promise.allSettled(
      ["a", "b"].map((name) =>
        signUp(db, { ...ada, email: `${name}@example.org`, adminToken: token }, name),
      ),
    );
    expect(outcomes.map((outcome) => outcome.status).sort()).toEqual(["fulfilled", "rejected"]);
    expect(await db.user.findMany({ select: { role: true } })).toEqual([{ role: "admin" }]);
    expect(await ensureAdminToken(db)).toBeNull();
  });

  it("is nobody with a wrong or an outdated token, and no account is made for them", async () => {
    const db = await databases.fresh();
    const old = await ensureAdminToken(db);
    const token = await ensureAdminToken(db);
    for (const wrong of ["guess", old ?? ""]) {
      await expect(signUp(db, { ...ada, adminToken: wrong }, "a")).rejects.toMatchObject({
        code: "admin-token-wrong",
      });
    }
    expect(await db.user.count()).toBe(0);
    const viewer = await signUp(db, ada, "a");
    expect(viewer.role).toBe("student");
    expect((await claimAdmin(db, viewer, ` ${token}\n`)).role).toBe("admin");
  });
});

onEachDatabase("a sign-in at another provider", (databases) => {
  it("makes an account once, and finds it again though the address there has changed", async () => {
    const db = await databases.fresh();
    const made = await Promise.all([
      signInExternally(db, identity, null),
      signInExternally(db, identity, null),
    ]);
    expect(made[0].id).toBe(made[1].id);
    expect((await signInExternally(db, { ...identity, email: "new@example.org" }, null)).id).toBe(
      made[0].id,
    );
  });

  it("is not joined by address to an account that never proved it", async () => {
    const db = await databases.fresh();
    await signUp(db, ada, "a");
    await expect(signInExternally(db, identity, null)).rejects.toMatchObject({
      code: "link-required",
    });
  });

  it("is joined when both sides have proved the address, or when somebody signed in asks for it", async () => {
    const db = await databases.fresh();
    const first = await signInExternally(db, identity, null);
    expect(
      (
        await signInExternally(
          db,
          { ...identity, provider: "github", providerAccountId: "9" },
          null,
        )
      ).id,
    ).toBe(first.id);
    const grace = await signUp(db, { ...ada, email: "grace@example.org" }, "a");
    expect(
      (
        await signInExternally(
          db,
          { ...identity, providerAccountId: "2", email: "other@example.org", emailVerified: false },
          grace,
        )
      ).id,
    ).toBe(grace.id);
    await expect(signInExternally(db, identity, grace)).rejects.toMatchObject({
      code: "account-elsewhere",
    });
    expect(viewerOf(first).hasPassword).toBe(false);
  });

  it("is refused without an address that the provider vouches for", async () => {
    const db = await databases.fresh();
    for (const part of [{ emailVerified: false }, { email: undefined }]) {
      await expect(signInExternally(db, { ...identity, ...part }, null)).rejects.toMatchObject({
        code: "email-unverified",
      });
    }
  });
});

onEachDatabase("a limit of attempts", (databases) => {
  const limit = { name: "test", attempts: 3, windowMs: 60_000 };

  it("holds for attempts at the same moment, each counted", async () => {
    const db = await databases.fresh();
    const outcomes = await Promise.allSettled(
      Array.from({ length: 6 }, () => countAttempt(db, limit, "somebody")),
    );
    expect(outcomes.filter((outcome) => outcome.status === "fulfilled")).toHaveLength(3);
    await countAttempt(db, limit, "somebody else");
    await countAttempt(db, { ...limit, cost: 2 }, "somebody else");
    await expect(countAttempt(db, limit, "somebody else")).rejects.toMatchObject({
      code: "too-many-requests",
    });
  });

  it("of guesses lets five pass at once and no more, then one at a time, each after twice the wait", async () => {
    const db = await databases.fresh();
    let now = Date.now();
    const guess = () =>
      countGuess(db, "ada", new Date(now)).then(
        () => 0,
        (error: Problem) => error.details.retryAfter as number,
      );
    expect(
      (await Promise.all(Array.from({ length: 8 }, guess))).filter((wait) => wait === 0),
    ).toHaveLength(5);
    const waits: number[] = [];
    for (let n = 0; n < 10; n += 1) {
      waits.push(await guess());
      now += waits[n]! * 1000;
      expect(await guess()).toBe(0);
    }
    expect(waits).toEqual([5, 10, 20, 40, 80, 160, 320, 640, 900, 900]);
    now += 24 * 60 * 60_000;
    expect([await guess(), await guess()]).toEqual([0, 0]);
  });

  it("ends with its window", async () => {
    const db = await databases.fresh();
    const start = new Date();
    for (let n = 0; n < 3; n += 1) await countAttempt(db, limit, "somebody", start);
    await expect(countAttempt(db, limit, "somebody", start)).rejects.toMatchObject({
      details: { retryAfter: 60 },
    });
    // The sweep has just run, so the old window's row is still there.
    await countAttempt(db, limit, "another", new Date(start.getTime() - 61_000));
    await countAttempt(db, limit, "another", new Date(start.getTime() + 59_000));
    const later = new Date(start.getTime() + 60_001);
    for (let n = 0; n < 3; n += 1) await countAttempt(db, limit, "somebody", later);
    await expect(countAttempt(db, limit, "somebody", later)).rejects.toMatchObject({
      details: { retryAfter: 60 },
    });
    await countAttempt(db, limit, "a third", new Date(start.getTime() + 600_000));
    expect(await db.rateLimit.count()).toBe(1);
  });
});

it("a limit in memory holds for one person at a time, and ends with its window", () => {
  const limit = { name: "here", attempts: 2, windowMs: 60_000 };
  const count = (who: string, now: number) => countHere(limit, who, now);
  count("ada", 0);
  count("ada", 1);
  expect(() => count("ada", 10_000)).toThrow(
    expect.objectContaining({ code: "too-many-requests", details: { retryAfter: 50 } }),
  );
  count("grace", 10_000);
  count("ada", 60_000);
  count("ada", 120_001);
});
