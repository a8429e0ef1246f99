/** Runs the student's operator in a local cluster, with the CRD and the model of etcd that its finale has. */
import { Database } from "@/cluster/finale/operator/database";
import { files } from "@/cluster/finale/operator/files";
import { linkReconcile, OperatorProcess, processNames } from "@/cluster/finale/operator/process";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Session } from "@/cluster/session/session";
import type { ProcessHandle } from "@/lib/sim";

/** The labs whose code runs in the operator's process. */
const labsInProcess = ["operator", "rest-client", "informer", "resync", "workqueue"];
/** In virtual ms. */
const pollPeriod = 500;

export class LocalOperator {
  readonly #session: Session;
  readonly #kit: ClusterBundle;
  #parts: Replacements = {};
  #isInstalled = false;
  #process: ProcessHandle<OperatorProcess> | undefined;

  constructor(session: Session, kit: ClusterBundle) {
    this.#session = session;
    this.#kit = kit;
  }

  /**
   * Installs the operator once the student has one, and restarts it when its code changes. Returns
   * the names of the restarted processes. If the new code can't be loaded, it throws and changes nothing.
   */
  use(parts: Replacements): string[] {
    if (!parts.operator && !this.#isInstalled) return [];
    if (labsInProcess.every((lab) => parts[lab] === this.#parts[lab])) return [];

    linkReconcile(this.#kit.table, parts);
    this.#parts = parts;
    if (!this.#isInstalled) void this.#install();
    if (!this.#process) return [];

    if (this.#process.running) this.#process.crash();
    this.#process.restart();
    return [processNames.operator];
  }

  async #install(): Promise<void> {
    const { live, shell } = this.#session;
    this.#isInstalled = true;
    for (const [name, text] of Object.entries(files)) shell.files.set(name, text);
    this.#session.runScript(["kubectl apply -f operator.yaml", "sleep 1"]);

    // The manifest's last object gives the operator its rights.
    const hasRights = () =>
      live.stored.list("rbac.authorization.k8s.io/rolebindings/default").length > 0;
    while (!hasRights()) await live.sim.clock.sleep(pollPeriod);
    await live.sim.clock.sleep(pollPeriod);

    // The model runs by itself from now on.
    void new Database(live);
    this.#process = live.sim.spawn(processNames.operator, (capabilities) => {
      const reconcile = linkReconcile(this.#kit.table, this.#parts);
      return new OperatorProcess(capabilities, live.cluster.parts, reconcile);
    });
  }
}
