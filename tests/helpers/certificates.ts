import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { program } from "@/scripts/shared/find-program";

const openssl = program("openssl");

export const opensslMissing = openssl
  ? undefined
  : "openssl is not installed here (apt-get install openssl)";

export interface Certificates {
  /** The file with the CA's certificate. */
  readonly caFile: string;
  /** The server's, as PEM. */
  readonly cert: string;
  readonly key: string;
}

/** Creates a private CA in `folder`, and has it issue a certificate for the address 127.0.0.1 but not for the name localhost. */
export function privateCa(folder: string): Certificates {
  const create = (name: string, more: string) =>
    execFileSync(
      openssl ?? "",
      `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem ${more}`
        .trim()
        .split(" "),
      { cwd: folder, stdio: "pipe" },
    );
  create("ca", "");
  create(
    "server",
    "-CA ca.pem -CAkey ca.key -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE",
  );
  const read = (name: string) => readFileSync(path.join(folder, name), "utf8");
  return { caFile: path.join(folder, "ca.pem"), cert: read("server.pem"), key: read("server.key") };
}
