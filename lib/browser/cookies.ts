/**
 * Looks up one of our cookies, whose values need no decoding. The package `cookie` would be in every
 * page's scripts, which have a budget.
 */
export function readCookie(name: string): string | undefined {
  return new RegExp(`(?:^|; )${name}=([^;]*)`).exec(document.cookie)?.[1];
}
