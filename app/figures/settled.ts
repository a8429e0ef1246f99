/** The first release's import path, which the figures of a fork may use. */
export * from "@/lib/ui/trace-viewer/settled";
