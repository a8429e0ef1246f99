/** Decides who gets the source of the files that a lab borrows from an earlier lab's solution. */
import type { Viewer } from "@/lib/auth/viewer";
import { projectRoot } from "@/lib/config/root";
import { diskFiles } from "@/lib/content/files/files";
import { addBorrowedSources } from "@/lib/content/read/lab-kit";
import type { LabManifest } from "@/lib/contract/lab";
import { decideSolutions } from "./reference-access";

/** Adds the source of each borrowed file whose solution the viewer may open. That is no view of the solution. */
export async function openBorrowed(viewer: Viewer | null, lab: LabManifest): Promise<LabManifest> {
  if (!lab.borrowed) return lab;

  const owners = new Set(Object.values(lab.borrowed).map(({ owner }) => owner));
  const decisions = await decideSolutions(viewer, [...owners]);
  const isOpen = (owner: string) => decisions.get(owner) === "open";
  return addBorrowedSources(diskFiles(projectRoot()), lab, isOpen);
}
