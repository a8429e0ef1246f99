/** The 32-bit FNV-1a hash, as a signed number. Stored hashes depend on it, so it never changes. */
export function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

/** A short hash of a text. */
export function fingerprint(text: string): string {
  return (fnv1a(text) >>> 0).toString(36);
}
