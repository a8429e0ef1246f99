/** Everything that the cluster starts. `cluster/live/linker` evaluates this module again, with a student's files in place of the references. */
export { ApiServerProcess } from "./api-server-process";
export { ClusterAutoscalerProcess } from "./cluster-autoscaler-process";
export { CloudControllerManagerProcess } from "./cloud-controller-manager-process";
export { ControllerManagerProcess } from "./controller-manager-process";
export { CoreDNSProcess } from "./coredns-process";
export { GatewayControllerProcess } from "./gateway-controller-process";
export { HollowNodesProcess } from "./hollow-nodes-process";
export { KubeProxyProcess } from "./kube-proxy-process";
export { KubeletProcess } from "./kubelet-process";
export { Machine } from "./machine";
export { referenceParts as parts } from "./parts";
export { CSIControllerProcess } from "./csi-controller-process";
export { newReplacementWarner } from "../node/replacement-warning";
