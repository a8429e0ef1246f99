import createNextIntlPlugin from "next-intl/plugin";

/** @type {import("next").NextConfig} */
const config = {
  output: "standalone",
  // Next would otherwise guess the root from lock files in the folders above.
  outputFileTracingRoot: import.meta.dirname,
  experimental: {
    // Stopping `next dev` while it writes this cache can leave it broken, and every page then fails.
    turbopackFileSystemCacheForDev: false,
    // Writing it takes a good part of a first build, and most folders never see a second one.
    turbopackFileSystemCacheForBuild: Boolean(process.env.RECONCILE_REBUILD),
    ...(process.env.NODE_ENV === "production" && {
      // The built server never reads them.
      turbopackSourceMaps: false,
      turbopackInputSourceMaps: false,
      // scripts/build-tools/site.ts does it much faster.
      turbopackMinify: { server: false, client: true },
    }),
    // Most routes are rarely used. Loading them all at the start costs seconds and memory.
    preloadEntriesOnStart: false,
  },
  poweredByHeader: false,
  reactStrictMode: true,
  // Types are checked by `npm run types`, once, with the native compiler; a second pass here would only repeat it.
  typescript: { ignoreBuildErrors: true },
  // No page shows photographs, so the native library that would shrink them can be left out.
  images: { unoptimized: true },
  // Pages carry their own headers from proxy.ts; these are for what passes it by: files, and addresses that look like one.
  // The names under /_reconcile change with their content.
  headers: async () => [
    {
      source: "/:path*",
      headers: [
        { key: "X-Content-Type-Options", value: "nosniff" },
        { key: "X-Frame-Options", value: "SAMEORIGIN" },
      ],
    },
    {
      source: "/_reconcile/:path*",
      headers: [{ key: "Cache-Control", value: "public, max-age=31536000, immutable" }],
    },
    // A drawing that is opened by itself is a page: one that runs and loads nothing.
    {
      source: "/_reconcile/images/:path*",
      headers: [
        {
          key: "Content-Security-Policy",
          value: "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox",
        },
      ],
    },
  ],
  // URLs of earlier releases.
  redirects: async () => [
    {
      source: "/:locale/classes/:id/assignments/:assignment/alike",
      destination: "/:locale/classes/:id/assignments/:assignment/similarity",
      permanent: true,
    },
  ],
  serverExternalPackages: [
    "esbuild",
    "mdx-bundler",
    "shiki",
    "@shikijs/rehype",
    "@libsql/client",
    "@prisma/schema-engine-wasm",
  ],
};

export default createNextIntlPlugin("./lib/i18n/request.ts")(config);
