import { language } from "../../cli/language";
import { onClosedOutput } from "../../shared/closed-output";
import { typedPath } from "../../shared/typed-path";
import { chooseNamespace } from "../../shared/real-cluster/ownership";
import { BuildFailed } from "../../shared/built-labs";
import { clusterSource } from "../../shared/cluster/cluster-source";
import { Refusal } from "../../shared/student/messages";
import { Terminal } from "../../shared/student/terminal";
import { Api } from "../../shared/real-cluster/api";
import { cleanUp } from "../../shared/real-cluster/clean-up";
import { explain } from "../../shared/real-cluster/explain";
import {
  chooseConnection,
  type Connection,
  type KubeconfigChoice,
} from "../../shared/real-cluster/kubeconfig";
import { message } from "../../shared/real-cluster/messages";
import { Output } from "../../shared/real-cluster/output";
import { loadPart, type PartName } from "../../shared/real-cluster/parts";
import { allRights, formatRights, rbacManifest } from "../../shared/real-cluster/rights";
import { prepareCluster, Session } from "../../shared/real-cluster/session";
import { nodeTransport } from "../../shared/real-cluster/transport";

interface Options extends KubeconfigChoice {
  readonly namespace?: string;
  readonly parts: string | undefined;
  readonly printRbac?: boolean;
  readonly skipTests: boolean;
}

interface RunArguments extends Options {
  readonly action: PartName | "clean-up";
  readonly namespace: string;
  /** The controller's project, or else the current folder. */
  readonly folder: string;
}

/** Exits with 2 if the part could not start. */
export default async function main(
  action: RunArguments["action"],
  folder: string | undefined,
  options: Options,
): Promise<never> {
  // A clean-up finishes even if nobody reads its output. A running part stops itself.
  onClosedOutput(() => {});
  try {
    const namespace = chooseNamespace(options.namespace);
    await perform(
      { ...options, action, namespace, folder: typedPath(folder) },
      new Output(language),
    );
    process.exit(0);
  } catch (error) {
    if (error instanceof BuildFailed) console.error(error.output);
    else new Terminal(language, false).problem(error);
    process.exit(2);
  }
}

async function perform(given: RunArguments, output: Output): Promise<void> {
  const { action, namespace } = given;
  if (given.printRbac && action !== "clean-up") {
    const rights = allRights(loadPart(action, given), namespace);
    return console.log(rbacManifest(rights, namespace, action).trimEnd());
  }
  const connection = chooseConnection(given);
  const { context, server } = connection;
  output.say(message("target", { context, server, namespace }));
  try {
    if (action === "clean-up")
      await cleanUp(new Api(nodeTransport(connection)), namespace, output.say);
    else await runPart(action, given, connection, output);
  } catch (error) {
    const advice = explain(error, connection);
    throw advice ? new Refusal(advice) : error;
  }
}

async function runPart(
  name: PartName,
  given: RunArguments,
  connection: Connection,
  output: Output,
): Promise<never> {
  const { namespace, folder } = given;
  output.say(message("notSandboxed"));
  const reloadPart = () => loadPart(name, given);
  const part = reloadPart();
  output.say(message("rights", { rights: formatRights(allRights(part, namespace), namespace) }));
  // A download that fails must leave the real cluster untouched.
  await clusterSource.prepare(language);
  await prepareCluster(connection, part, namespace);

  // It loads the compiler, which would delay every message before this point.
  const { StudentLabs } = await import("../../shared/real-cluster/student-labs");
  const labs = new StudentLabs(part.labs, given, output);
  await labs.refresh();
  const own = Object.keys(labs.replacements);
  const references = part.labs.filter((lab) => !own.includes(lab));
  if (references.length > 0) output.say(message("references", { labs: references.join(", ") }));
  if (labs.folders.size === 0) output.say(message("noLabs", { folder: given.parts ?? folder }));
  // A bare kubectl would use the student's current context, which may be another cluster.
  const { file, context } = connection;
  output.say(part.hint(`kubectl --kubeconfig "${file}" --context "${context}" -n ${namespace}`));
  output.say(message("running"));
  return new Session({ connection, namespace, folder, labs, output, reloadPart }).run(part);
}
