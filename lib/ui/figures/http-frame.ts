/** The first release's import path, which the figures of a fork may use. */
// oxlint-disable-next-line reconcile/imports -- Nothing in lib imports this file.
export { frameLabel } from "@/labs/world/view/words";
