/** Short forms of the operations of a transaction. */
import type { RequestOp } from "@reconcile/api";

export const put = (key: string, value: string): RequestOp => ({ requestPut: { key, value } });

export const range = (key: string): RequestOp => ({ requestRange: { key } });

export const del = (key: string, rangeEnd?: string): RequestOp => ({
  requestDeleteRange: rangeEnd === undefined ? { key } : { key, rangeEnd },
});
