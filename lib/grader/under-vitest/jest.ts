/** Jest's names, which a lab has as globals and as exports of `@jest/globals`. */
import { describe, it, vi } from "vitest";

export * from "vitest";
export const jest = vi;
export const xdescribe = describe.skip;
export const xit = it.skip;
export const xtest = it.skip;

Object.assign(globalThis, { jest, xdescribe, xit, xtest });
