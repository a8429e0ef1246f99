/**
 * The RSA key with which this site signs its messages to an LMS. It is stored encrypted with the
 * grade secret (`gradeKey`), which is the secret with which the server signs grades.
 */
import { createHmac, createPrivateKey, createPublicKey, generateKeyPair } from "node:crypto";
import { promisify } from "node:util";
import { importPKCS8 } from "jose";
import type { ClassSite } from "../model/access";

/**
 * Returns the site's signing key, and creates it on first use. The key's id is derived from the
 * grade secret, so changing that secret creates a new key.
 */
export async function toolKey({ db, gradeKey: passphrase }: ClassSite) {
  const id = createHmac("sha256", passphrase).update("lti-key").digest("hex").slice(0, 16);
  const row =
    (await db.ltiKey.findUnique({ where: { id } })) ??
    (await db.ltiKey.upsert({
      where: { id },
      create: { id, privateKey: await generate(passphrase) },
      update: { id },
    }));
  const key = createPrivateKey({ key: row.privateKey, passphrase });
  const publicKey = createPublicKey(key);
  return {
    kid: id,
    key: await importPKCS8(key.export({ type: "pkcs8", format: "pem" }).toString(), "RS256"),
    publicPem: publicKey.export({ type: "spki", format: "pem" }).toString(),
    publicJwk: {
      ...publicKey.export({ format: "jwk" }),
      kid: id,
      alg: "RS256",
      use: "sig",
    },
  };
}

async function generate(passphrase: string): Promise<string> {
  const { privateKey } = await promisify(generateKeyPair)("rsa", { modulusLength: 2048 });
  return privateKey
    .export({ type: "pkcs8", format: "pem", cipher: "aes-256-cbc", passphrase })
    .toString();
}
