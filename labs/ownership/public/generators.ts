export { referenceTo, Store } from "../play/store";
export { directApi } from "../scenes/shared/direct-api";
export { referencesOf, uidOf } from "../starter/objects";
