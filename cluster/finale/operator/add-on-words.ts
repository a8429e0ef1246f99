export const en = {
  absent: "Your operator does not run here. Leave out --mission, --missions and --link to run it.",
  ready: (
    file: string,
  ) => `Your operator and its CRD are installed. Type "journal etcd-operator" here to see its errors. The pods' etcd is the lab's model, which has room for one EtcdCluster, in the namespace default:

  kubectl apply -f "${file}"
  kubectl get etcdclusters,pods`,
};

export const zh: typeof en = {
  absent: "你的 Operator 不会在这里运行。要运行它，请去掉 --mission、--missions 和 --link。",
  ready: (
    file,
  ) => `你的 Operator 和它的 CRD 已经装好，在这里输入 journal etcd-operator 可以查看它的报错。Pod 里的 etcd 是实验中的模型，只支持命名空间 default 里的一个 EtcdCluster：

  kubectl apply -f "${file}"
  kubectl get etcdclusters,pods`,
};
