import { build } from "esbuild";

/** Bundles a module into a standalone HTML page, with its script and styles inline. */
export async function pageOf(entry: string): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    outdir: "/",
    minify: true,
    format: "iife",
    target: "es2022",
    jsx: "automatic",
    define: { "process.env.NODE_ENV": '"production"' },
    loader: { ".module.css": "local-css" },
    external: ["*.woff2"],
    logLevel: "error",
  });
  const text = (extension: string) =>
    outputFiles.find((file) => file.path.endsWith(extension))?.text ?? "";
  return (
    `<!doctype html><html lang="en" data-theme="light"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><style>${text(".css")}</style></head>` +
    `<body style="margin:0;padding:16px;background:var(--surface-1)"><main id="place"></main><script>${text(".js").replaceAll("</script", "<\\/script")}</script></body></html>`
  );
}
