export { Clientset } from "../basics/client/client";
export { InformerFactory } from "../basics/client/informer-factory";
export { NodeLifecycleController } from "../kubernetes/controllers/node-lifecycle-controller";
export { TaintEvictionController } from "../kubernetes/controllers/taint-eviction-controller";
export { Heartbeat } from "../kubernetes/node/heartbeat";
export { controllerTools } from "../kubernetes/processes/controller-tools";
