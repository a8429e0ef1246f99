/** Importing this file stops a command or a server on an older Node, before it changes anything. */
import { fail } from "./output.mjs";

const required = 26;

if (Number.parseInt(process.versions.node, 10) < required) {
  fail(
    `Reconcile needs Node ${required} or newer; this is ${process.versions.node}.\nInstall Node ${required} and run the command again. If a site is running, first restart it on the new Node.`,
  );
}
