/**
 * Node would exit without a message if an author's function awaited a promise that never settles.
 * @param name the function, for the error message
 */
export function rejectIfNeverSettled<T>(name: string, running: T | Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const stuck = () =>
      reject(
        new Error(`${name} awaits a promise that never settles. Advance the virtual time first`),
      );
    process.once("beforeExit", stuck);
    Promise.resolve(running)
      .then(resolve, reject)
      .finally(() => process.off("beforeExit", stuck));
  });
}
