/** The `drain` of a simulation that runs in a worker. */

// Promises settle between two listeners of an event, so one task can serve many drains.
const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
let isPosted = false;
// One message resolves up to 128 drains. The last listener posts another message if some are still waiting.
for (let i = 0; i < 128; i++) port2.addEventListener("message", () => waiting.pop()?.());
port2.addEventListener("message", () => {
  isPosted = waiting.length > 0;
  if (isPosted) port1.postMessage(null);
});
port2.start();

export const drain = (): Promise<void> =>
  new Promise<void>((resolve) => {
    waiting.push(resolve);
    if (!isPosted) port1.postMessage(null);
    isPosted = true;
  });
