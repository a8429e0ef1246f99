/** A lab's globals, and the sandbox's built-ins that the editor's TypeScript does not declare yet. */
export const globalTypes = `declare const console: import("@reconcile/api").Console;
declare function structuredClone<T>(value: T): T;
declare function queueMicrotask(callback: () => void): void;

interface IteratorObject<T, TReturn, TNext> {
  chunks(size: number): IteratorObject<T[], undefined>;
  windows(size: number): IteratorObject<T[], undefined>;
  includes(value: T, skipped?: number): boolean;
  join(separator?: string): string;
}
interface IteratorConstructor {
  concat<T>(...all: Iterable<T>[]): IteratorObject<T, undefined>;
  zip<T>(all: Iterable<Iterable<T>>, options?: object): IteratorObject<T[], undefined>;
  zipKeyed<T>(all: Record<string, Iterable<T>>, options?: object): IteratorObject<Record<string, T>, undefined>;
}
interface Math {
  sumPrecise(numbers: Iterable<number>): number;
}
interface JSON {
  rawJSON(text: string): { readonly rawJSON: string };
  isRawJSON(value: unknown): boolean;
}
interface ArrayBuffer {
  readonly immutable: boolean;
  sliceToImmutable(start?: number, end?: number): ArrayBuffer;
  transferToImmutable(byteLength?: number): ArrayBuffer;
}
`;
