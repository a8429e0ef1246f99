import { journey } from "@/labs/crd/public/predictions";

interface Spec {
  readonly size?: string;
  readonly storage?: { readonly size?: string };
}

/** Stores a Database as v1 and reads it as v2 without a webhook, and says what became of its size. */
export async function readRenamedField(): Promise<string[]> {
  const steps = await journey({
    mistake: "none",
    written: "v1",
    storage: "v1",
    strategy: "None",
    read: "v2",
  });
  const specAt = (name: "stored" | "read"): Spec => {
    const spec = steps.find(({ step }) => step === name)?.object.spec;
    if (spec === undefined) throw new Error(`The Database was not ${name}`);
    return spec as Spec;
  };
  const read = specAt("read");
  return [
    `stored as v1 ${JSON.stringify(specAt("stored"))}`,
    `read as v2 ${JSON.stringify(read)}`,
    `size: ${read.storage?.size ? "moved" : read.size ? "kept" : "lost"}`,
  ];
}
