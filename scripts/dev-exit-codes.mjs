/** How build-tools/preview-built-site.ts tells dev.mjs to start Next's development server. */
export const notBuilt = 0;
export const codeEdited = 75;
