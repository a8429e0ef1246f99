import { readCookie } from "@/lib/browser/cookies";

export const themeChoices = ["system", "light", "dark"] as const;
export type ThemeChoice = (typeof themeChoices)[number];

/** Keeps the choice for a year. Absent means "system". */
const cookieName = "theme";

/** What was chosen. Where the browser keeps no cookies, the root element remembers it for as long as the page is open. */
export function themeChoice(): ThemeChoice {
  const stored = readCookie(cookieName) ?? document.documentElement.dataset.themeChoice;
  return themeChoices.find((choice) => choice === stored) ?? "system";
}

export function keepTheme(choice: ThemeChoice): void {
  document.cookie = `${cookieName}=${choice}; path=/; max-age=31536000; samesite=lax`;
  document.documentElement.dataset.themeChoice = choice;
}

/**
 * Sets `data-theme` on the root to "light" or "dark": the choice, or the system's. That attribute is all that style sheets
 * and the editor look at. A contrast theme sets the page's background, so the colors of pictures
 * must then follow the system.
 */
export function settleTheme(): void {
  const { dataset } = document.documentElement;
  const choice = themeChoice();
  dataset.themeChoice = choice;
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const followsSystem = choice === "system" || matchMedia("(forced-colors: active)").matches;
  dataset.theme = followsSystem ? system : choice;
}

/** The same as `settleTheme`, for the head: it runs before the first paint and before any module has loaded. */
export const themeScript = `{const{dataset:d}=document.documentElement,c=/(?:^|; )${cookieName}=(light|dark)(?:;|$)/.exec(document.cookie)?.[1];d.themeChoice=c??"system";d.theme=c&&!matchMedia("(forced-colors: active)").matches?c:matchMedia("(prefers-color-scheme: dark)").matches?"dark":"light"}`;
