import { afterEach, describe, expect, it, vi } from "vitest";
import { settleTheme, themeScript } from "./theme";

const settled = (run: () => void, cookie: string, systemIsDark: boolean, forcesColors = false) => {
  const dataset: Record<string, string> = {};
  vi.stubGlobal("document", { cookie, documentElement: { dataset } });
  vi.stubGlobal("matchMedia", (query: string) => ({
    matches: query.includes("forced-colors") ? forcesColors : systemIsDark,
  }));
  run();
  return dataset;
};

afterEach(() => vi.unstubAllGlobals());

describe.each([
  ["the head's script", () => new Function(themeScript)()],
  ["settleTheme", settleTheme],
])("%s", (_name, run) => {
  it("takes the choice, whatever the system says", () => {
    expect(settled(run, "locale=en; theme=light", true)).toEqual({
      themeChoice: "light",
      theme: "light",
    });
    expect(settled(run, "theme=dark; locale=en", false)).toEqual({
      themeChoice: "dark",
      theme: "dark",
    });
  });

  it("follows a contrast theme, and keeps the choice for later", () => {
    expect(settled(run, "theme=light", true, true)).toEqual({
      themeChoice: "light",
      theme: "dark",
    });
  });

  it.each(["", "theme=system", "theme=purple", "other-theme=light"])(
    "takes the system's theme where nothing else is chosen: %s",
    (cookie) => {
      expect(settled(run, cookie, true)).toEqual({ themeChoice: "system", theme: "dark" });
      expect(settled(run, cookie, false)).toEqual({ themeChoice: "system", theme: "light" });
    },
  );
});

it("a choice holds for the open page where no cookie is kept", () => {
  const dataset = { themeChoice: "dark" };
  vi.stubGlobal("document", { cookie: "", documentElement: { dataset } });
  vi.stubGlobal("matchMedia", () => ({ matches: false }));
  settleTheme();
  expect(dataset).toEqual({ themeChoice: "dark", theme: "dark" });
});
