/** The build does not check the types in lab.ts, so it would ignore a field that it does not know. */
import type { LabSettings } from "../../contract/lab";
import { LabError } from "./lab-error";

const fields: Record<keyof LabSettings, true> = {
  id: true,
  title: true,
  summary: true,
  built: true,
  stages: true,
  splitFrom: true,
  formerOrder: true,
  formerHints: true,
  givenStages: true,
  milestone: true,
  opening: true,
  experiment: true,
  points: true,
  files: true,
  notNeededBy: true,
  buildsOn: true,
  public: true,
  opensHiddenTests: true,
  startsAt: true,
  referenceFuel: true,
  limits: true,
  stageTitles: true,
  tests: true,
};

const limits: Record<keyof NonNullable<LabSettings["limits"]>, true> = {
  memoryMb: true,
  fuel: true,
};

const listUnknown = (written: object, known: object): string[] =>
  Object.keys(written).filter((name) => !Object.hasOwn(known, name));

/** @throws LabError naming each unknown field */
export function checkFields(file: string, settings: LabSettings): void {
  const unknown = [
    ...listUnknown(settings, fields),
    ...listUnknown(settings.limits ?? {}, limits).map((name) => `limits.${name}`),
  ];
  if (unknown.length === 0) return;

  const known = Object.keys(fields).flatMap((name) =>
    name === "limits" ? Object.keys(limits).map((limit) => `limits.${limit}`) : name,
  );
  throw new LabError(
    `${file}: a lab has no field ${unknown.map((name) => `\`${name}\``).join(" or ")}. Remove or correct it. The fields are ${known.join(", ")}.`,
  );
}
