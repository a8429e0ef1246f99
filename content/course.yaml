# The course: modules and lessons in the order of study. docs/authoring-lessons.md explains every field.
# Ids never change: addresses and people's progress hang on them.
modules:
  - id: orientation
    title: { en: Orientation, zh: 入门 }
    summary:
      en: What Kubernetes is for, and the one loop that everything in it repeats.
      zh: Kubernetes 解决什么问题，以及贯穿其中的那一个循环。
    lessons:
      - id: why-kubernetes
        short: { en: The control loop, zh: 控制循环 }
        labs: [reconcile-loop]
      - id: dockershim
        short: { en: dockershim, zh: dockershim }
        labs: [runtime-adapter]

  - id: state
    title: { en: "State: etcd, Raft, ZooKeeper", zh: 状态：etcd、Raft 与 ZooKeeper }
    summary:
      en: Where a cluster keeps what it knows, and how several machines agree on it.
      zh: 集群的状态存在哪里，多台机器又怎样达成一致。
    lessons:
      - id: etcd
        short: { en: etcd, zh: etcd }
        labs: [mvcc-store]
      - id: raft-election
        short: { en: "Raft: election", zh: Raft 选举 }
        labs: [raft-election]
      - id: raft-log
        short: { en: "Raft: log", zh: Raft 日志 }
        labs: [raft-log]
      - id: zookeeper
        short: { en: ZooKeeper, zh: ZooKeeper }
        labs: [zk-recipes]
      - id: high-availability
        short: { en: High availability, zh: 高可用 }
        labs: [leader-lease]

  - id: api-server
    title: { en: The API server, zh: API Server }
    summary:
      en: What happens to a request, who may send it, and how everyone else learns about the change.
      zh: 一个请求要经过哪些环节，谁有权发起，其他组件又怎样得知它带来的变化。
    lessons:
      - id: apiserver-chain
        short: { en: Handler chain, zh: 请求处理链 }
        labs: [handler-chain]
      - id: access-control
        short: { en: Access control, zh: 认证与授权 }
        labs: [rbac]
      - id: admission
        short: { en: Admission, zh: 准入控制 }
        labs: [admission-chain]
      - id: watch-cache
        short: { en: Watch cache, zh: watch 缓存 }
        labs: [watch-cache]
      - id: flow-control
        short: { en: Flow control, zh: 流量控制 }
        labs: [fair-queuing]
      - id: crd-operator
        short: { en: "CRDs, operators", zh: CRD 与 Operator }
        labs: [crd, operator]

  - id: client-go
    title: { en: client-go, zh: client-go }
    summary:
      en: The library behind every controller, from a single request to a work queue that retries failures.
      zh: 每个控制器都建立在这套库上：从单个请求，到能自动重试的工作队列。
    lessons:
      - id: client-objects
        short: { en: Clients, zh: 客户端 }
        labs: [rest-client]
      - id: informer
        short: { en: Informer, zh: Informer }
        labs: [informer]
      - id: resync
        short: { en: Resync, zh: Resync }
        labs: [resync]
      - id: workqueue
        short: { en: Work queue, zh: 工作队列 }
        labs: [workqueue]

  - id: controllers
    title: { en: Controllers and releases, zh: 控制器与发布 }
    summary:
      en: Updates without downtime, capacity that follows the load, and packages for whole applications.
      zh: 用户无感知的更新、随负载伸缩的容量，以及应用的打包与发布。
    lessons:
      - id: rolling-update
        short: { en: Rolling update, zh: 滚动更新 }
        labs: [rolling-update]
      - id: autoscaling
        short: { en: Autoscaling, zh: 弹性伸缩 }
        labs: [hpa, cluster-autoscaler]
      - id: helm
        short: { en: Helm, zh: Helm }
        labs: [helm]

  - id: scheduler
    title: { en: The scheduler, zh: 调度器 }
    summary:
      en: How a pod finds its node, and what happens when there is none.
      zh: Pod 怎样找到自己的节点，找不到时又会发生什么。
    lessons:
      - id: scheduler
        short: { en: Filter and score, zh: 过滤与打分 }
        labs: [scheduler]
      - id: scheduler-architecture
        short: { en: Scheduling queue, zh: 调度队列 }
        labs: [scheduling-queue]
      - id: scheduler-framework
        short: { en: Framework, zh: 调度框架 }
        labs: [scheduling-framework]
      - id: preemption
        short: { en: Preemption, zh: 抢占 }
        labs: [preemption]

  - id: node
    title: { en: The node, zh: 节点 }
    summary:
      en: What turns a pod's description into processes, addresses and disks on one machine.
      zh: 在一台机器上，把 Pod 的描述变成进程、地址和磁盘。
    lessons:
      - id: kubelet
        short: { en: kubelet, zh: kubelet }
        labs: [kubelet]
      - id: cri
        short: { en: "Runtime, CRI", zh: 运行时 CRI }
        labs: [cri, cri-exec]
      - id: cni
        short: { en: "Network, CNI", zh: 网络 CNI }
        labs: [cni]
      - id: csi
        short: { en: "Storage, CSI", zh: 存储 CSI }
        labs: [csi]
      - id: service
        short: { en: Services, zh: Service }
        labs: [kube-proxy]

  - id: operations
    title: { en: Running it, zh: 运维 }
    summary:
      en: Finding out what is wrong, and keeping large clusters healthy.
      zh: 找出问题在哪里，让大集群保持健康。
    lessons:
      - id: pod-diagnosis
        short: { en: Diagnosis, zh: 故障诊断 }
        labs: [pod-doctor]
      - id: large-clusters
        short: { en: Scale, zh: 大规模集群 }
        labs: [large-cluster]
      - id: config-ports
        short: { en: Configuration, zh: 配置与端口 }
        labs: [config-resolver]
      - id: clustering-an-app
        short: { en: Moving in, zh: 应用上集群 }
        labs: [app-cluster]

  - id: community
    title: { en: The community, zh: 社区 }
    summary:
      en: How to ask, how to contribute, and how open source pays.
      zh: 怎样提问，怎样贡献，开源又怎样养活自己。
    lessons:
      - id: asking-questions
        short: { en: Asking, zh: 提问 }
        labs: [question-triage]
      - id: contributing
        short: { en: Contributing, zh: 贡献 }
        labs: [contributor-bot]
      - id: open-source-business
        short: { en: Business, zh: 商业模式 }
        labs: [metering]

  - id: capstone
    title: { en: Capstone, zh: 毕业设计 }
    summary:
      en: The components you have built, put together into a cluster.
      zh: 把你写过的组件拼成一个集群。
    lessons:
      - id: capstone
        short: { en: Your own Kubernetes, zh: 你自己的 Kubernetes }
