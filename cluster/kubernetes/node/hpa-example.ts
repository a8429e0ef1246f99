/** The program of the image `hpa-example`, which kubernetes.io's walkthrough of autoscaling puts under load. */
import type { Daemon, DaemonContext } from "./daemon";
import { RequestQueue } from "./request-queue";

const serverPort = 80;
const cpuTime = 100;
/** This is also the window that `metrics.k8s.io` reports. */
const usagePeriod = 15_000;

/** Matches the image in any registry, because many people pull it from a mirror. */
export const isHpaExample = (image: string): boolean => /(^|\/)hpa-example([:@]|$)/.test(image);

export function startHpaExample(context: DaemonContext): Daemon {
  const queue = new RequestQueue(context, { cpuTime, usagePeriod });
  let isStopped = false;
  context.log(
    `(simulated) this server answers any path on port ${serverPort}, and each request takes ${cpuTime} ms of CPU time`,
  );
  void queue.reportUsage();
  return {
    listens: (port) => port === serverPort,
    async serve() {
      await queue.process();
      return isStopped ? { failure: "closed" } : { status: 200, body: "OK!" };
    },
    stop() {
      isStopped = true;
      queue.stop();
    },
  };
}
