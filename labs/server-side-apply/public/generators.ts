export { webApp } from "../play/objects";
export { referenceStore, scale, specOf, web } from "../scenes/shared/server";
