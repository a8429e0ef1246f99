import type { Capabilities, Json } from "@reconcile/api";
import type { ElectionSettings } from "@/cluster/basics/client/election";
import type { ClientParts } from "@/cluster/basics/client/parts";
import { DynamicResources } from "../scheduler/plugins/dynamic-resources";
import { ElectedProcess } from "./elected-process";
import { KubeScheduler } from "./kube-scheduler";

const schedulerName = "default-scheduler";

/** The cluster's default scheduler as a process. */
export class SchedulerProcess extends ElectedProcess {
  readonly #scheduler: KubeScheduler;

  constructor(capabilities: Capabilities, parts: ClientParts, election?: ElectionSettings) {
    super("system:kube-scheduler", capabilities, parts, election);
    const { clock, random, log } = capabilities;
    this.#scheduler = new KubeScheduler({
      clock,
      random,
      log,
      schedulerName,
      probe: parts.probe,
      devicePlugin: (context) => new DynamicResources(context),
      client: this.client,
      informers: this.informers,
      pods: this.client.pods(""),
      record: parts.eventRecorder(this.client, clock, schedulerName),
    });
  }

  protected work(): Promise<void> {
    return this.#scheduler.run();
  }

  show(): Json {
    return this.#scheduler.show();
  }
}
