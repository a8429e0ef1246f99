import { parseArgs } from "node:util";
import { messageOf } from "@/lib/contract/message-of";
import { buildCluster, BuildFailed } from "../../shared/built-labs";
import { readLang } from "../../shared/grading/arguments";
import { terminalLocale } from "../../shared/grading/messages";
import { Refusal } from "../../shared/student/messages";
import { Terminal } from "../../shared/student/terminal";
import { Api } from "../../shared/real-cluster/api";
import { options, readArguments, type RunArguments } from "./arguments";
import { cleanUp } from "../../shared/real-cluster/clean-up";
import { explain } from "../../shared/real-cluster/explain";
import { chooseConnection, type Connection } from "../../shared/real-cluster/kubeconfig";
import { message } from "../../shared/real-cluster/messages";
import { Output } from "../../shared/real-cluster/output";
import { loadPart, type PartName } from "../../shared/real-cluster/parts";
import { allRights, formatRights, rbacManifest } from "../../shared/real-cluster/rights";
import { prepareCluster, Session } from "../../shared/real-cluster/session";
import { nodeTransport } from "../../shared/real-cluster/transport";

/** Resolves to the exit code. It does not resolve while a part is running. */
export async function runCommandLine(args: string[], cwd: string): Promise<number> {
  let output = new Output(terminalLocale(process.env));
  try {
    const { values } = parseArgs({ args, options, strict: false });
    output = new Output(readLang(values.lang) ?? output.locale);
    if (values.help) output.say(message("usage"));
    else await perform(readArguments(args, cwd), output);
    return 0;
  } catch (error) {
    if (error instanceof BuildFailed) console.error(error.output);
    else if ((error as NodeJS.ErrnoException).code?.startsWith("ERR_PARSE_ARGS"))
      console.error(`${messageOf(error)}\n\n${message("usage")[output.locale]}`);
    else new Terminal(output.locale, false).problem(error);
    return 2;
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
  await prepareCluster(connection, part, namespace);

  await buildCluster();
  // It loads the compiler, which would delay every message before this point.
  const { StudentLabs } = await import("../../shared/real-cluster/student-labs");
  const labs = new StudentLabs(part.labs, given, output);
  await labs.refresh();
  const own = Object.keys(labs.replacements);
  const references = part.labs.filter((lab) => !own.includes(lab));
  for (const lab of own)
    output.say(message("ownLab", { lab, folder: labs.folders.get(lab) ?? "" }));
  if (references.length > 0) output.say(message("references", { labs: references.join(", ") }));
  if (labs.folders.size === 0) output.say(message("noLabs", { folder: given.parts ?? folder }));
  // A bare kubectl would use the student's current context, which may be another cluster.
  const { file, context } = connection;
  output.say(part.hint(`kubectl --kubeconfig "${file}" --context "${context}" -n ${namespace}`));
  output.say(message("running"));
  return new Session({ connection, namespace, folder, labs, output, reloadPart }).run(part);
}
