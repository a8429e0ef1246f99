/**
 * Response headers by URL prefix. Next reads this table, and so does our server, for the responses
 * that bypass Next. A page also gets its content security policy, from proxy.ts.
 *
 * @type {Readonly<Record<string, Readonly<Record<string, string>>>>}
 */
export const responseHeaders = {
  "/": {
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "SAMEORIGIN",
    "Referrer-Policy": "strict-origin-when-cross-origin",
    "Permissions-Policy":
      "camera=(), microphone=(), geolocation=(), payment=(), usb=(), browsing-topics=()",
    "Cross-Origin-Opener-Policy": "same-origin",
  },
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

/**
 * Sets the table's headers for a path.
 *
 * @param {import("node:http").ServerResponse} response
 * @param {string} path
 */
export function setResponseHeaders(response, path) {
  for (const [prefix, headers] of Object.entries(responseHeaders))
    if (path.startsWith(prefix)) response.setHeaders(new Map(Object.entries(headers)));
}
