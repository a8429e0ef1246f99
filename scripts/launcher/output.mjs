/**
 * Ends the process with a message that says what happened and what to do.
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  console.error(`\n  ✗ ${message.replaceAll("\n", "\n    ")}\n`);
  process.exit(1);
}

/** Prints a line of progress to standard error, so that a command's own output stays clean. */
export function say(message) {
  console.error(`  ${message}`);
}
