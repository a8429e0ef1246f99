/** Watches a test's assertions, for an author's check. Grading has no observer. */
export interface AssertionObserver {
  /** An assertion begins. `value` is the argument of `expect`, if it uses that. */
  noteAssertion?(value: unknown): void;
  /** @param path the names after Vitest's `expect(…)`, such as `not` and `toBe` */
  noteMatcher?(path: readonly string[]): void;
  /** With this method, a failed matcher of Vitest is only reported here, and the test goes on. */
  muteFailure?(): void;
  /** A Vitest test has ended. With this method, the timers that it has left run before the next test. */
  noteEnd?(): void;
}
