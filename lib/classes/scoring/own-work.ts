/**
 * Loads one student's row of the gradebook. Most of that cost is the same for one student as for
 * ten, so the students of a class who ask at the same time share one load. It starts after the
 * last of them has asked, so nobody gets results that are older than their request.
 */
import { isDeepStrictEqual } from "node:util";
import type { Database } from "@/lib/db";
import { type ClassSite, fewStudents, type Membership } from "../model/access";
import { loadAssignments } from "../model/assignments";
import { type Gradebook, loadGradebookAt, workOf } from "./gradebook";

/** A load that has not started yet. */
interface Batch {
  /** By member id. */
  readonly entries: Map<string, Membership>;
  readonly book: Promise<Gradebook>;
}

/** By class id. */
const batchesByDatabase = new WeakMap<Database, Map<string, Batch>>();

/** A student's assignments in one class, with their results. */
export async function loadWorkOfEntry(site: ClassSite, entry: Membership) {
  const { entries, book: shared } = joinBatch(site, entry);
  const book = await shared.catch((error: unknown) => {
    if (entries.size === 1) throw error;
    // One student's damaged row must not fail their classmates' requests.
    return loadRows(site, [entry]);
  });
  const row = book.rows.find(({ student }) => student.id === entry.id);
  return workOf(book, row);
}

function joinBatch(site: ClassSite, entry: Membership): Batch {
  const batches = batchesByDatabase.get(site.db) ?? new Map<string, Batch>();
  batchesByDatabase.set(site.db, batches);

  const open = batches.get(entry.classId);
  if (open && open.entries.size < fewStudents && isSameClass(open, entry)) {
    open.entries.set(entry.id, entry);
    return open;
  }

  const entries = new Map([[entry.id, entry]]);
  const book = Promise.resolve(site.waitForQueuedReads?.()).then(() => {
    if (batches.get(entry.classId)?.book === book) batches.delete(entry.classId);
    return loadRows(site, [...entries.values()]);
  });
  batches.set(entry.classId, { entries, book });
  return { entries, book };
}

/** An instructor may have changed the class's settings between two students' requests. */
function isSameClass({ entries }: Batch, entry: Membership): boolean {
  const [first] = entries.values();
  return isDeepStrictEqual(first?.class, entry.class);
}

async function loadRows(site: ClassSite, entries: readonly Membership[]): Promise<Gradebook> {
  const classRow = entries[0]!.class;
  const assignments = await loadAssignments(site, classRow.id);
  return loadGradebookAt(site, classRow, assignments, entries, Date.now());
}
