import { afterEach, expect, test, vi } from "vitest";
import { root } from "../../launcher/root.mjs";
import { findChecks } from "./checks";
import { partsOf } from "./parts";
import { withChromium } from "./with-chromium";

afterEach(() => void vi.unstubAllEnvs());

const { quick, slow } = findChecks(root);
const parts = partsOf([...quick, ...slow], String).filter((part) => !part.skipped);

test("without Chromium, only the parts that use a browser are skipped, with the reason", () => {
  vi.stubEnv("CHROMIUM_PATH", "no-such-browser");
  const skipped = withChromium(parts).filter((part) => part.skipped?.includes("no-such-browser"));
  const usesBrowser = ({ kind }: { kind: string }) =>
    kind.startsWith("e2e") || kind === "unit-browser";
  expect(skipped.map(({ kind }) => kind)).toEqual(
    parts.filter(usesBrowser).map(({ kind }) => kind),
  );
  expect(skipped.map(({ kind }) => kind)).toContain("e2e-quick");
});

test("with Chromium, no part is skipped", () => {
  vi.stubEnv("CHROMIUM_PATH", process.execPath);
  expect(withChromium(parts).filter((part) => part.skipped)).toEqual([]);
});
