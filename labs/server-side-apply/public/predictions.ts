export { webApp } from "../play/objects";
export { referenceStore, specOf, web } from "../scenes/shared/server";
