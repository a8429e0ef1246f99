import { appendFileSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { writeFileAtomic } from "@/lib/files";
import { freePort } from "@/scripts/shared/free-port";
import { startCommand, stopCommands } from "./helpers/command";
import { button } from "./helpers/controls";

const launcher = path.resolve("scripts", "reconcile.mjs");

const views = `export const views = {
  balance: { figure: () => import("./bank-account/view/figure.client") },
};
`;
const figure = `"use client";
import { useState } from "react";
import type { FigureProps } from "@/lib/ui/figure/props";

export default function Balance({ locale }: FigureProps) {
  const [balance, setBalance] = useState(0);
  return (
    <p>
      <button type="button" onClick={() => setBalance(balance + 10)}>Deposit</button>
      <output>{\`The balance is \${balance} (\${locale})\`}</output>
    </p>
  );
}
`;

let home: string;
test.beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), "reconcile 课程, "));
});
test.afterAll(() => {
  stopCommands();
  rmSync(home, { recursive: true, force: true, maxRetries: 10 });
});

test("a checkout builds a course with a figure of its own, and a reader uses it", async ({
  page,
}) => {
  const course = path.join(home, "course");
  await startCommand(
    launcher,
    ["new", "course", course, "--example", "--language", "en"],
    home,
  ).ends(0, "course");
  writeFileAtomic(path.join(course, "labs/views.ts"), views);
  writeFileAtomic(path.join(course, "labs/bank-account/view/figure.client.tsx"), figure);
  appendFileSync(
    path.join(course, "content/storage/durability/en.mdx"),
    '\n<Figure name="balance" caption="An account">\n\nEach deposit raises the balance.\n\n</Figure>\n',
  );
  const PORT = String(await freePort());
  await startCommand(launcher, ["start"], course, { PORT }).prints("Reconcile is ready");

  await page.goto(`http://localhost:${PORT}/en/learn/durability`);
  await page.getByText("An account", { exact: true }).scrollIntoViewIfNeeded();
  await button(page, "Deposit").click();
  await expect(page.getByText("The balance is 10 (en)")).toBeVisible();

  await test.step("figure-heights records the figure's height in the course", async () => {
    const args = ["figure-heights", `http://localhost:${PORT}`, "durability"];
    await startCommand(launcher, args, course).ends(0, "durability en balance");
    const rooms = JSON.parse(readFileSync(path.join(course, "labs/figure-room.json"), "utf8"));
    const frame = page.locator('[data-figure="balance"] > [data-state]');
    const height = await frame.evaluate((body: HTMLElement) => {
      body.style.minBlockSize = "0";
      return body.offsetHeight;
    });
    expect(Object.keys(rooms)).toEqual(["balance"]);
    expect(rooms.balance.en.at(-1)).toBe(height);
  });
});
