import path from "node:path";
import { responseHeaders } from "./lib/config/response-headers.mjs";

/** @type {import("next").NextConfig} */
const config = {
  output: "standalone",
  // Next would otherwise guess the root from lock files in the folders above.
  outputFileTracingRoot: import.meta.dirname,
  // `next dev` would otherwise write an AGENTS.md into the checkout, for this and for `agentUpgrade`.
  agentRules: false,
  experimental: {
    agentUpgrade: false,
    // Stopping `next dev` while it writes this cache can leave it broken, and every page then fails.
    turbopackFileSystemCacheForDev: false,
    // Writing it takes a good part of a first build, and most folders never see a second one.
    turbopackFileSystemCacheForBuild: Boolean(process.env.RECONCILE_REBUILD),
    ...(process.env.NODE_ENV === "production" && {
      // The built server never reads them.
      turbopackSourceMaps: false,
      turbopackInputSourceMaps: false,
    }),
    // Most routes are rarely used. Loading them all at the start costs seconds and memory.
    preloadEntriesOnStart: false,
  },
  turbopack: {
    rules: {
      "*.{ts,tsx}": {
        condition: {
          all: [{ not: "browser" }, { not: "foreign" }, { content: /@browserOnlyImports/ }],
        },
        loaders: [path.join(import.meta.dirname, "scripts/build-tools/browser-only-imports.cjs")],
      },
    },
  },
  poweredByHeader: false,
  reactStrictMode: true,
  // Types are checked by `npm run types`, once, with the native compiler; a second pass here would only repeat it.
  typescript: { ignoreBuildErrors: true },
  // No page shows photographs, so the native library that would shrink them can be left out.
  images: { unoptimized: true },
  headers: async () =>
    Object.entries(responseHeaders).map(([prefix, headers]) => ({
      source: `${prefix}:path*`,
      headers: Object.entries(headers).map(([key, value]) => ({ key, value })),
    })),
  redirects: async () => [
    // The course's page has the list of tracks.
    { source: "/:locale(en|zh)/tracks", destination: "/:locale/course#tracks", permanent: false },
  ],
  serverExternalPackages: [
    "esbuild",
    "katex",
    "mdx-bundler",
    "mermaid",
    "shiki",
    "@shikijs/rehype",
    "@libsql/client",
    "@prisma/schema-engine-wasm",
  ],
};

export default config;
