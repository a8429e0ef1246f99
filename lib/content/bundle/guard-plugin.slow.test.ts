import { expect, it, vi } from "vitest";
import { readOwnLesson } from "../testing/own-lesson";

vi.mock("mdx-bundler", () => ({
  bundleMDX: ({ esbuildOptions }: { esbuildOptions: (options: object) => object }) =>
    esbuildOptions({ plugins: [{ name: "renamed-resolver" }] }),
}));

it("bundles nothing if mdx-bundler lacks the plugin that the guard replaces", async () => {
  await expect(readOwnLesson({ "en.mdx": "# A\n\n{Math.max(1, 2)}" })).rejects.toThrow(
    /"node-resolve"/,
  );
});
