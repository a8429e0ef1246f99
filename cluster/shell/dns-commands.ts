import type { Question } from "@/labs/dns/starter/messages";
import { fullyQualified } from "@/labs/dns/starter/names";
import type { DNSClient } from "@/cluster/basics/protocols/client";
import { isIPv4 } from "@/cluster/basics/protocols/dns";
import {
  CommandError,
  NotSimulated,
  parseOptions,
  waitForResponse,
  type Call,
  type Command,
} from "./process";

/** The wait for one response, in ms. */
const timeout = 5_000;

/** Explains a failure whose cause is that the internet isn't simulated. */
export function explain({ network, stderr }: Pick<Call, "network" | "stderr">, host: string): void {
  const notice = network.noticeFor?.(host);
  if (notice) stderr(`${notice}\n`);
}

/** Waits until `ms` have passed since `start`. */
export async function waitOut(call: Call, start: number, ms: number): Promise<void> {
  const left = ms - (call.clock.now() - start);
  if (left > 0) await call.sleep(left);
}

/** A network without name servers can still resolve names. */
const clientOf = ({ network }: Call): DNSClient =>
  network.dns ?? {
    query: async () => "timeout",
    async lookUp(name) {
      const answer = network.resolve(name);
      if (typeof answer !== "string") return answer;
      return { error: answer === "dns-timeout" ? "timeout" : "NXDOMAIN" };
    },
  };

function checkServer(server: string | undefined): void {
  if (server !== undefined && !isIPv4(server))
    throw new CommandError(`give the server as an IP address, not as '${server}'`, 2);
}

const unreachable = (error: "timeout" | "refused") =>
  `;; connection ${error === "timeout" ? "timed out" : "refused"}; no servers could be reached\n`;

async function nslookup(call: Call): Promise<number> {
  const { stdout } = call;
  const [name, chosen, ...more] = parseOptions(call.args, "").operands;
  if (name === undefined || more.length > 0)
    throw new CommandError("usage: nslookup HOST [SERVER]", 2);
  checkServer(chosen);
  const start = call.clock.now();
  const answer = await waitForResponse(call, clientOf(call).lookUp(name, { server: chosen }));
  if ("error" in answer && (answer.error === "timeout" || answer.error === "refused")) {
    if (answer.error === "timeout") await waitOut(call, start, timeout);
    stdout(unreachable(answer.error));
    return 1;
  }
  const server = chosen ?? call.network.resolver.nameservers[0];
  stdout(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  if ("error" in answer) {
    stdout(`** server can't find ${name}: ${answer.error}\n`);
    if (answer.error === "NXDOMAIN") explain(call, name);
    return 1;
  }
  for (const [alias, target] of answer.aliases) stdout(`${alias}\tcanonical name = ${target}\n`);
  for (const address of answer.addresses) stdout(`Name:\t${answer.name}\nAddress: ${address}\n`);
  return 0;
}

/** Sends one query. As with the real one, the search path is not used. */
async function dig(call: Call): Promise<number> {
  const { operands } = parseOptions(call.args, "");
  const flag = operands.find((one) => one.startsWith("+") && one !== "+short");
  if (flag) throw new NotSimulated(`option ${flag}`);
  const chosen = operands.find((one) => one.startsWith("@"))?.slice(1);
  const [name, kind = "A", ...more] = operands.filter((one) => !/^[+@]/.test(one));
  if (name === undefined || more.length > 0)
    throw new CommandError("usage: dig [@SERVER] NAME [A|AAAA|CNAME] [+short]", 2);
  const type = (["A", "AAAA", "CNAME"] as const).find((one) => one === kind.toUpperCase());
  if (!type) throw new NotSimulated(`the record type ${kind}`);
  checkServer(chosen);
  const server = chosen ?? call.network.resolver.nameservers[0] ?? "127.0.0.1";
  const question: Question = { name: fullyQualified(name), type };
  const start = call.clock.now();
  const response = await waitForResponse(call, clientOf(call).query(server, question, timeout));
  if (typeof response === "string") {
    call.stdout(unreachable(response));
    return 9;
  }
  const { rcode, answers, ttl } = response;
  const records = answers.map((one) => `${one.name}\t${ttl}\tIN\t${one.type}\t${one.data}`);
  const negative = rcode === "SERVFAIL" ? [] : [`;; NEGATIVE TTL: ${ttl}`];
  const lines = operands.includes("+short")
    ? answers.map(({ data }) => data)
    : [
        `;; ->>HEADER<<- opcode: QUERY, status: ${rcode}`,
        ";; QUESTION SECTION:",
        `;${question.name}\tIN\t${type}`,
        ...(records.length > 0 ? [";; ANSWER SECTION:", ...records] : negative),
        `;; Query time: ${Math.round(call.clock.now() - start)} msec`,
        `;; SERVER: ${server}#53(${server}) (UDP)`,
      ];
  for (const line of lines) call.stdout(`${line}\n`);
  return 0;
}

/** Looks a name up as most programs do, with a query for each address family. */
async function getent(call: Call): Promise<number> {
  const [database, name, ...more] = call.args;
  if (database !== "hosts" || name === undefined || more.length > 0)
    throw new CommandError("only getent hosts NAME is simulated");
  const start = call.clock.now();
  const fixed = call.network.fixedAddress?.(name);
  const answer = fixed
    ? { name, addresses: [fixed] }
    : await waitForResponse(call, clientOf(call).lookUp(name, { withIPv6: true }));
  if ("error" in answer) {
    if (answer.error === "timeout") await waitOut(call, start, timeout);
    return 2;
  }
  for (const address of answer.addresses) call.stdout(`${address.padEnd(15)} ${answer.name}\n`);
  return answer.addresses.length > 0 ? 0 : 2;
}

export const dnsCommands: Readonly<Record<string, Command>> = { nslookup, dig, getent };
