/** The XML parts of an .xlsx file, which is a zip archive. */
import path from "node:path";
import { unzipSync } from "fflate";
import { Parser } from "htmlparser2";
import { decodeFile } from "@/lib/i18n/decode";
import { Problem } from "@/lib/i18n/problem";
import { maxNesting } from "../limits";

/** A small archive can unpack to gigabytes. */
const maxXmlBytes = 30_000_000;
const maxEntries = 10_000;

export type Attributes = Readonly<Record<string, string | undefined>>;

/**
 * Tag names come without their namespace prefix. `parents` lists the open tags, outermost first.
 */
export interface XmlVisitor {
  open?(tag: string, attributes: Attributes, parents: readonly string[]): void;
  text?(text: string, parents: readonly string[]): void;
  close?(tag: string): void;
}

export interface Relationship {
  readonly id: string;
  /** The last segment of the type's URL, such as "worksheet". */
  readonly type: string;
  readonly part: string;
}

export const isTrue = (value: string | undefined): boolean => value === "1" || value === "true";

/** Part names ignore case, and some Windows programs write them with backslashes. */
const partKey = (name: string) => name.replaceAll("\\", "/").replace(/^\//, "").toLowerCase();

export class Archive {
  readonly #parts: Map<string, Uint8Array>;
  #bytesRead = 0;

  constructor(bytes: Uint8Array) {
    let entries = 0;
    let size = 0;
    const files = unzipSync(bytes, {
      filter({ name, originalSize, size: packedSize }) {
        entries++;
        if (entries > maxEntries) throw new Problem("roster-too-large");
        if (!/\.(xml|rels)$/i.test(name)) return false;
        // Drawings and pivot tables can be large, and hold no cells.
        if (/\b(drawings|charts|pivotCache)\b/.test(name)) return false;
        size += Math.max(originalSize, packedSize);
        if (size > maxXmlBytes) throw new Problem("roster-too-large");
        return true;
      },
    });
    this.#parts = new Map(Object.entries(files).map(([name, file]) => [partKey(name), file]));
  }

  has(part: string): boolean {
    return this.#parts.has(partKey(part));
  }

  /**
   * Parses one XML file of the archive. It throws if the file is missing or truncated, so that an
   * incomplete list of students is never taken for the whole list.
   */
  visit(part: string, visitor: XmlVisitor): void {
    const bytes = this.#parts.get(partKey(part));
    if (!bytes) throw new Error(`${part} is missing`);
    // Many sheets can refer to the same part, so the limit also applies to the total that is
    // parsed.
    this.#bytesRead += bytes.length;
    if (this.#bytesRead > maxXmlBytes) throw new Problem("roster-too-large");
    const parents: string[] = [];
    let isComplete = false;
    // `Choice` and `extLst` elements hold optional extensions of the format. They are skipped,
    // because a file must also be readable by programs that do not know them.
    let extensionDepth = 0;
    new Parser(
      {
        onopentag(name, attributes) {
          const tag = name.slice(name.indexOf(":") + 1);
          if (parents.length + extensionDepth > maxNesting)
            throw new Error(`${part} is nested too deeply`);
          if (extensionDepth > 0 || tag === "Choice" || tag === "extLst") extensionDepth++;
          else {
            visitor.open?.(tag, attributes, parents);
            parents.push(tag);
          }
        },
        ontext(text) {
          if (extensionDepth === 0) visitor.text?.(text, parents);
        },
        onclosetag() {
          if (extensionDepth > 0) {
            extensionDepth--;
            return;
          }
          const tag = parents.pop() ?? "";
          visitor.close?.(tag);
          isComplete = parents.length === 0;
        },
      },
      { xmlMode: true },
    ).write(decodeXml(bytes));
    if (!isComplete) throw new Error(`${part} is cut off`);
  }

  /** @param part the empty string for the archive itself */
  relationshipsOf(part: string): Relationship[] {
    const { dir, base } = path.posix.parse(part);
    const list = path.posix.join(dir, "_rels", `${base}.rels`);
    const found: Relationship[] = [];
    if (this.has(list)) {
      this.visit(list, {
        open(tag, { Id: id = "", Type: type = "", Target = "" }) {
          if (tag !== "Relationship") return;
          const target = Target.replaceAll("\\", "/");
          const part = path.posix.join(target.startsWith("/") ? "/" : `/${dir}`, target).slice(1);
          found.push({ id, type: path.posix.basename(type), part });
        },
      });
    }
    return found;
  }
}

function decodeXml(bytes: Uint8Array): string {
  const decoded = decodeFile(bytes);
  if (!decoded?.encoding.startsWith("UTF")) throw new Error("A part of the workbook is damaged");
  return decoded.text;
}
