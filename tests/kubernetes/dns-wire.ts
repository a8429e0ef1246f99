/** As much of DNS's wire format (RFC 1035) as the comparison with CoreDNS needs. */
import { createSocket } from "node:dgram";
import type { DNSRecord, DNSResponse, Question } from "@/labs/dns/starter/messages";

const types = { A: 1, CNAME: 5, AAAA: 28 } as const;
const rcodes = ["NOERROR", undefined, "SERVFAIL", "NXDOMAIN"] as const;
const headerSize = 12;

function encode({ name, type }: Question): Buffer {
  const labels = name.split(".").flatMap((label) => [label.length, ...Buffer.from(label)]);
  return Buffer.from([0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, types[type], 0, 1]);
}

/** A name, which may end with a pointer to an earlier one, and the offset after it. */
function nameAt(packet: Buffer, offset: number): [name: string, end: number] {
  const length = packet[offset]!;
  if (length === 0) return ["", offset + 1];
  if (length >= 0xc0) return [nameAt(packet, packet.readUInt16BE(offset) & 0x3fff)[0], offset + 2];
  const [rest, end] = nameAt(packet, offset + 1 + length);
  return [`${packet.toString("ascii", offset + 1, offset + 1 + length)}.${rest}`, end];
}

/** The TTL of a negative response is that of the SOA record in its authority section. */
function decode(packet: Buffer): DNSResponse {
  const answerCount = packet.readUInt16BE(6);
  const authorityCount = packet.readUInt16BE(8);
  const answers: DNSRecord[] = [];
  const ttls: number[] = [];
  let offset = nameAt(packet, headerSize)[1] + 4;
  for (let i = 0; i < answerCount + authorityCount; i++) {
    const [name, at] = nameAt(packet, offset);
    const code = packet.readUInt16BE(at);
    const data = at + 10;
    offset = data + packet.readUInt16BE(at + 8);
    ttls.push(packet.readUInt32BE(at + 4));
    if (code === types.CNAME) answers.push({ name, type: "CNAME", data: nameAt(packet, data)[0] });
    else if (i < answerCount) {
      const type = code === types.A ? "A" : "AAAA";
      answers.push({ name, type, data: packet.subarray(data, offset).join(".") });
    }
  }
  const rcode = rcodes[packet[3]! & 15];
  if (!rcode) throw new Error(`The response has the unexpected code ${packet[3]! & 15}`);
  return { rcode, answers, ttl: ttls.length > 0 ? Math.min(...ttls) : 0 };
}

/** Sends one packet to a port on the loopback address. Resolves to undefined if none comes back. */
export function exchange(
  port: number,
  packet: Buffer,
  timeout: number,
): Promise<Buffer | undefined> {
  const socket = createSocket("udp4");
  return new Promise((resolve) => {
    const finish = (response?: Buffer) => {
      clearTimeout(timer);
      socket.close();
      resolve(response);
    };
    const timer = setTimeout(finish, timeout);
    socket.once("message", finish).send(packet, port, "127.0.0.1");
  });
}

export async function query(
  port: number,
  question: Question,
  timeout = 20_000,
): Promise<DNSResponse | undefined> {
  const packet = await exchange(port, encode(question), timeout);
  return packet && decode(packet);
}

/** The SERVFAIL response to a query. */
export function failureFor(packet: Buffer): Buffer {
  const response = Buffer.from(packet);
  response[2]! |= 0x80;
  response[3] = rcodes.indexOf("SERVFAIL");
  return response;
}
