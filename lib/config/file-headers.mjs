/**
 * Response headers by URL prefix, for Next and for the files of a course that the server sends
 * itself. Pages get theirs from proxy.ts, which does not see files or paths that look like one.
 *
 * @type {Readonly<Record<string, Readonly<Record<string, string>>>>}
 */
export const fileHeaders = {
  "/": { "X-Content-Type-Options": "nosniff", "X-Frame-Options": "SAMEORIGIN" },
  // These names change with their content. The page cache or Next may compress a file, so a range
  // or a 304 of it needs `Vary` too.
  "/_reconcile/": {
    "Cache-Control": "public, max-age=31536000, immutable",
    Vary: "Accept-Encoding",
  },
  "/_next/static/": { Vary: "Accept-Encoding" },
  // An SVG that is opened directly is a page. It must not run or load anything.
  "/_reconcile/images/": {
    "Content-Security-Policy":
      "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox",
  },
  // A component may import an SVG too. A sandbox would also block an imported PDF.
  "/_reconcile/components/": { "Content-Security-Policy": "script-src 'none'" },
};
