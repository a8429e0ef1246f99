export { fit, given, nodeAdd, pod } from "../behaviours/scene";
