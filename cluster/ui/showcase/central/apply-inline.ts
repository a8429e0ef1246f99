/** Returns a command that applies a manifest, and shows it in the terminal. */
export const applyInline = (manifest: string): string =>
  `kubectl apply -f - <<EOF\n${manifest.trim()}\nEOF`;
