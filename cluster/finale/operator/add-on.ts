/** Runs the student's operator in a local cluster, with the CRD and the model of etcd that its finale has. */
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import type { Replacements } from "@/cluster/live/linker/link";
import { clientLibraries } from "@/cluster/live/swappable-parts";
import type { Session } from "@/cluster/session/session";
import { finales } from "@/lib/contract/finale";
import type { ProcessHandle } from "@/lib/sim";
import type { AddOn, AttachedAddOn } from "../add-ons";
import * as words from "./add-on-words";
import { Database } from "./database";
import { files } from "./files";
import { linkReconcile, OperatorProcess, processNames } from "./process";

const lab = "operator";
/** The labs whose code runs in the operator's process: those of its finale, and the client libraries. */
const labsInProcess = [
  ...Object.values(finales.operator.parts).flatMap((labs) => Object.keys(labs)),
  ...clientLibraries,
];
/** In virtual ms. */
const pollPeriod = 500;

export const operatorAddOn: AddOn = {
  lab,
  example: { name: "db.yaml", text: files["db.yaml"]! },
  words,
  attach: (session, kit) => new LocalOperator(session, kit),
};

class LocalOperator implements AttachedAddOn {
  readonly #session: Session;
  readonly #kit: ClusterBundle;
  #parts: Replacements = {};
  #isInstalled = false;
  #process: ProcessHandle<OperatorProcess> | undefined;

  constructor(session: Session, kit: ClusterBundle) {
    this.#session = session;
    this.#kit = kit;
  }

  use(parts: Replacements): string[] {
    if (!parts[lab] && !this.#isInstalled) return [];
    if (labsInProcess.every((id) => parts[id] === this.#parts[id])) return [];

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
