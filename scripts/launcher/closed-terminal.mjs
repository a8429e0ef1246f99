/**
 * Lets this process exit normally after its terminal has closed. Node restores a terminal's modes at
 * exit, and aborts if that fails. It leaves a closed file descriptor alone.
 */
import { closeSync } from "node:fs";
import { isatty } from "node:tty";

const terminals = [0, 1, 2].filter((descriptor) => isatty(descriptor));

process.once("exit", () => {
  for (const descriptor of terminals) {
    try {
      if (!isatty(descriptor)) closeSync(descriptor);
    } catch {
      // A server loads this file from its checkout and from its release, and the other copy ran first.
    }
  }
});
