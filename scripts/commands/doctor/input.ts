import { parseAllDocuments } from "yaml";
import type * as z from "zod";
import type { Event, Pod } from "@/labs/api";
import { normalizeSpaces } from "@/lib/content/files/decode";
import type { Text } from "@/lib/contract/text";
import { decodeFile } from "@/lib/i18n/decode";
import { eventSchema, podSchema } from "./schema";
import { words } from "./messages";

/** A problem with the arguments or the files, which the user can fix. */
export class InputError extends Error {
  readonly text: Text;

  constructor(text: Text) {
    super(text.en);
    this.text = text;
  }
}

/** Collects pods and events from any number of files. */
export class Input {
  /** By namespace and name: if a pod appears twice, the later copy wins. */
  readonly pods = new Map<string, Pod>();
  readonly events: Event[] = [];
  readonly skippedKinds = new Set<string>();

  read(file: string, bytes: Uint8Array): void {
    const text = decodeFile(bytes)?.text.replace(/\r\n?/g, "\n");
    if (text === undefined) throw new InputError(words.notText(file));

    const documents = parse(file, normalizeSpaces(text)).filter((one) => one !== undefined);
    if (documents.length === 0) throw new InputError(words.empty(file));
    this.#add(file, documents);
  }

  #add(file: string, value: unknown, listedKind = ""): void {
    if (Array.isArray(value)) {
      for (const item of value) this.#add(file, item, listedKind);
      return;
    }
    const object = Object(value) as Record<string, unknown>;
    // The items of a PodList straight from the API server have no kind of their own.
    const kind = typeof object.kind === "string" ? object.kind : listedKind;
    if (kind.endsWith("List") || Array.isArray(object.items)) {
      this.#add(file, object.items ?? [], kind.replace(/List$/, ""));
    } else if (kind === "Pod") {
      const pod = validate(podSchema, object, `${file}: Pod`) as Pod;
      this.pods.set(`${pod.metadata?.namespace}/${pod.metadata?.name}`, pod);
    } else if (kind === "Event") {
      // events.k8s.io/v1 renames these fields.
      const renamed = {
        involvedObject: object.regarding,
        message: object.note,
        lastTimestamp: object.deprecatedLastTimestamp,
      };
      this.events.push(validate(eventSchema, { ...renamed, ...object }, `${file}: Event`) as Event);
    } else if (kind) {
      this.skippedKinds.add(kind);
    } else {
      throw new InputError(words.notObjects(file));
    }
  }
}

function validate(schema: z.ZodType, object: Record<string, unknown>, where: string): unknown {
  const { data, error } = schema.safeParse(object);
  if (!error) return data;
  const { name = "?" } = Object(object.metadata) as { name?: string };
  throw new InputError(words.badField(`${where} ${name}`, error.issues[0]?.path.join(".") ?? ""));
}

/** Go prints unset timestamps and lists as null. */
const dropNull = (_key: unknown, value: unknown) => value ?? undefined;

function parse(file: string, text: string): unknown[] {
  try {
    // Appending with >>, --watch and jq all produce several JSON values in a row.
    return text.split(/(?<=\})\n+(?=\{)/).map((part): unknown => JSON.parse(part, dropNull));
  } catch {
    return parseAllDocuments(text, { merge: true }).map((document): unknown => {
      const [error] = document.errors;
      if (error) throw new InputError(words.syntax(file, error.linePos?.[0].line ?? 1));
      try {
        return document.toJS({ reviver: dropNull });
      } catch {
        // Broken aliases only surface here.
        throw new InputError(words.notObjects(file));
      }
    });
  }
}
