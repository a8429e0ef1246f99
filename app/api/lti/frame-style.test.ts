import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { frameColors } from "./frame-style";

it("uses the site's colors in both themes", () => {
  const tokens = readFileSync(new URL("../../../lib/ui/tokens.css", import.meta.url), "utf8");
  for (const [name, values] of Object.entries(frameColors)) {
    const defined = [...tokens.matchAll(new RegExp(`--${name}: (#\\w+)`, "g"))];
    expect(values, name).toEqual(defined.slice(0, 2).map(([, color]) => color));
  }
});
