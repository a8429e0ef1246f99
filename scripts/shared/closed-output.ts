/** Calls `then` when the reader of the command's output has gone, as `head` does. Without this, Node throws EPIPE. */
export function onClosedOutput(then: () => void): void {
  let isClosed = false;
  for (const stream of [process.stdout, process.stderr]) {
    stream.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code !== "EPIPE") throw error;
      if (isClosed) return;
      isClosed = true;
      then();
    });
  }
}
