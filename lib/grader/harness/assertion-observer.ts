/** Watches a Vitest test's calls of `expect`, for an author's check. Grading has no observer. */
export interface AssertionObserver {
  /** @param path the names after `expect(…)`, such as `not` and `toBe` */
  noteMatcher?(path: readonly string[]): void;
  /** With this method, a failed matcher is only reported here, and the test goes on. */
  muteFailure?(): void;
}
