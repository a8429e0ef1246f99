export { app, namespaces, newPod, newPolicy, nodeOf, podsOf } from "../play/fixtures";
