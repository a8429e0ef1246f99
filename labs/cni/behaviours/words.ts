import type { Text } from "@/lib/contract/text";

/** `CNIError 50: no IP addresses available`. */
export function told(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { code } = error as { readonly code?: number };
  return `${error.name}${code === undefined ? "" : ` ${code}`}: ${error.message}`;
}

export const words = {
  mustSucceed: (what: string, error: string): Text => ({
    en: `${what} should have succeeded, but failed with ${error}`,
    zh: `${what} 此时应当成功，却失败了：${error}`,
  }),
  neverSettles: (what: string): Text => ({
    en: `${what}: the promise never settles. Is your code waiting for something that never happens?`,
    zh: `${what}：返回的 Promise 一直没有结果。是不是在等待一件永远不会发生的事？`,
  }),
};
