/** The count after one more request. 再来一个请求之后的计数。 */
export function next(count: number): number {
  throw new Error("not written yet: next");
}
