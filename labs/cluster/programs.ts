/** Everything that the cluster starts. `linker/` evaluates this module again, with a student's files in place of the references. */
export { ApiServerProcess } from "./apiserver/api-server-process";
export { ClusterAutoscalerProcess } from "./autoscaling/cluster-autoscaler-process";
export { CloudControllerManagerProcess } from "./cloud/cloud-controller-manager-process";
export { ControllerManagerProcess } from "./controllers/controller-manager-process";
export { HollowNodesProcess } from "./node/hollow-nodes-process";
export { KubeProxyProcess } from "./node/kube-proxy-process";
export { KubeletProcess } from "./node/kubelet-process";
export { Machine } from "./node/machine";
export { referenceParts as parts } from "./parts";
export { CSIControllerProcess } from "./storage/csi-controller-process";
