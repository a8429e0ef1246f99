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
        labs: [reconcile-loop]
      - id: dockershim
        labs: [runtime-adapter]

  - id: state
    title: { en: "State: etcd, Raft, ZooKeeper", zh: 状态：etcd、Raft 与 ZooKeeper }
    summary:
      en: Where a cluster keeps what it knows, and how several machines agree on it.
      zh: 集群的状态存在哪里，多台机器又怎样达成一致。
    lessons:
      - id: etcd
        labs: [mvcc-store]
      - id: raft-election
        labs: [raft-election]
      - id: raft-log
        labs: [raft-log]
      - id: zookeeper
        labs: [zk-recipes]
      - id: high-availability
        labs: [leader-lease]

  - id: api-server
    title: { en: The API server, zh: API Server }
    summary:
      en: What happens to a request, who may send it, and how everyone else learns about the change.
      zh: 一个请求要经过哪些环节，谁有权发起，其他组件又怎样得知它带来的变化。
    lessons:
      - id: apiserver-chain
        labs: [handler-chain]
      - id: access-control
        labs: [rbac]
      - id: admission
        labs: [admission-chain]
      - id: watch-cache
        labs: [watch-cache]
      - id: flow-control
        labs: [fair-queuing]
      - id: crd-operator
        labs: [crd, operator]

  - id: client-go
    title: { en: client-go, zh: client-go }
    summary:
      en: The library behind every controller, from a single request to a work queue that retries failures.
      zh: 每个控制器都建立在这套库上：从单个请求，到能自动重试的工作队列。
    lessons:
      - id: client-objects
        labs: [rest-client]
      - id: informer
        labs: [informer]
      - id: resync
        labs: [resync]
      - id: workqueue
        labs: [workqueue]

  - id: controllers
    title: { en: Controllers and releases, zh: 控制器与发布 }
    summary:
      en: Updates without downtime, capacity that follows the load, and packages for whole applications.
      zh: 用户无感知的更新、随负载伸缩的容量，以及应用的打包与发布。
    lessons:
      - id: rolling-update
        labs: [rolling-update]
      - id: autoscaling
        labs: [hpa, cluster-autoscaler]
      - id: helm
        labs: [helm]

  - id: scheduler
    title: { en: The scheduler, zh: 调度器 }
    summary:
      en: How a pod finds its node, and what happens when there is none.
      zh: Pod 怎样找到自己的节点，找不到时又会发生什么。
    lessons:
      - id: scheduler
        labs: [scheduler]
      - id: scheduler-architecture
        labs: [scheduling-queue]
      - id: scheduler-framework
        labs: [scheduling-framework]
      - id: preemption
        labs: [preemption]

  - id: node
    title: { en: The node, zh: 节点 }
    summary:
      en: What turns a pod's description into processes, addresses and disks on one machine.
      zh: 在一台机器上，把 Pod 的描述变成进程、地址和磁盘。
    lessons:
      - id: kubelet
        labs: [kubelet]
      - id: cri
        labs: [cri, cri-exec]
      - id: cni
        labs: [cni]
      - id: csi
        labs: [csi]
      - id: service
        labs: [kube-proxy]

  - id: operations
    title: { en: Running it, zh: 运维 }
    summary:
      en: Finding out what is wrong, and keeping large clusters healthy.
      zh: 找出问题在哪里，让大集群保持健康。
    lessons:
      - id: pod-diagnosis
        labs: [pod-doctor]
      - id: large-clusters
        labs: [large-cluster]
      - id: config-ports
        labs: [config-resolver]
      - id: clustering-an-app
        labs: [app-cluster]

  - id: community
    title: { en: The community, zh: 社区 }
    summary:
      en: How to ask, how to contribute, and how open source pays.
      zh: 怎样提问，怎样贡献，开源又怎样养活自己。
    lessons:
      - id: asking-questions
        labs: [question-triage]
      - id: contributing
        labs: [contributor-bot]
      - id: open-source-business
        labs: [metering]

  - id: capstone
    title: { en: Capstone, zh: 毕业设计 }
    summary:
      en: The components you have built, put together into a cluster.
      zh: 把你写过的组件拼成一个集群。
    lessons:
      - id: capstone
