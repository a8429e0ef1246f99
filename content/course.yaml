# The course: modules and lessons in the order of study. docs/authoring-lessons.md explains every field.
# Ids never change, because URLs and saved progress depend on them.

# This opens an e-mail, and the student picks the recipient. Hosts can set REPORT_URL instead.
report: "mailto:?subject={title}&body={page}"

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
      - id: kubectl-basics
        short: { en: kubectl basics, zh: kubectl 入门 }
        skippable: true
      - id: typescript
        short: { en: TypeScript, zh: TypeScript }
        optional: true
      - id: kubectl-apply
        short: { en: kubectl apply, zh: kubectl apply }
        assumes: [why-kubernetes]
      - id: dockershim
        short: { en: dockershim, zh: dockershim }
        assumes: [why-kubernetes]
        labs: [runtime-adapter]
        practice: [runtime-adapter]

  - id: state
    title: { en: "State: etcd, Raft, ZooKeeper", zh: 状态：etcd、Raft 与 ZooKeeper }
    summary:
      en: Where a cluster keeps what it knows, and how several machines agree on it.
      zh: 集群的状态存在哪里，多台机器又怎样达成一致。
    lessons:
      - id: etcd
        short: { en: etcd, zh: etcd }
        assumes: [why-kubernetes]
        labs: [mvcc-store]
      - id: raft-election
        short: { en: "Raft: election", zh: Raft 选举 }
        assumes: [etcd]
        labs: [raft-election]
      - id: raft-log
        short: { en: "Raft: log", zh: Raft 日志 }
        assumes: [raft-election]
        labs: [raft-log]
      - id: zookeeper
        short: { en: ZooKeeper, zh: ZooKeeper }
        assumes: [etcd]
        labs: [zk-recipes]
      - id: high-availability
        short: { en: High availability, zh: 高可用 }
        assumes: [etcd]
        labs: [leader-lease]

  - id: api-server
    title: { en: The API server, zh: API Server }
    summary:
      en: What happens to a request, who may send it, and how everyone else learns about the change.
      zh: 一个请求要经过哪些环节，谁有权发起，其他组件又怎样得知它带来的变化。
    lessons:
      - id: apiserver-chain
        short: { en: Handler chain, zh: 请求处理链 }
        assumes: [why-kubernetes]
        labs: [handler-chain]
        practice: [handler-chain]
      - id: access-control
        short: { en: Access control, zh: 认证与授权 }
        assumes: [apiserver-chain]
        labs: [rbac]
        practice: [rbac]
      - id: admission
        short: { en: Admission, zh: 准入控制 }
        assumes: [apiserver-chain]
        labs: [admission-chain]
      - id: watch-cache
        short: { en: Watch cache, zh: watch 缓存 }
        assumes: [etcd, apiserver-chain]
        labs: [watch-cache]
        practice: [watch-cache]
      - id: flow-control
        short: { en: Flow control, zh: 流量控制 }
        assumes: [apiserver-chain]
        labs: [fair-queuing]
      - id: crd-operator
        short: { en: "CRDs, operators", zh: CRD 与 Operator }
        assumes: [why-kubernetes]
        labs: [crd, operator]
        practice: [crd]

  - id: client-go
    title: { en: client-go, zh: client-go }
    summary:
      en: The library behind every controller, from a single request to a work queue that retries failures.
      zh: 每个控制器都建立在这套库上：从单个请求，到能自动重试的工作队列。
    lessons:
      - id: client-objects
        short: { en: Clients, zh: 客户端 }
        assumes: [apiserver-chain]
        labs: [rest-client]
        practice: [rest-client]
      - id: informer
        short: { en: Informer, zh: Informer }
        assumes: [etcd]
        labs: [informer]
      - id: resync
        short: { en: Resync, zh: Resync }
        assumes: [informer]
        labs: [resync]
        practice: [resync]
      - id: workqueue
        short: { en: Work queue, zh: 工作队列 }
        assumes: [why-kubernetes]
        labs: [workqueue]

  - id: controllers
    title: { en: Controllers and releases, zh: 控制器与发布 }
    summary:
      en: Updates without downtime, capacity that follows the load, and packages for whole applications.
      zh: 用户无感知的更新、随负载伸缩的容量，以及应用的打包与发布。
    lessons:
      - id: rolling-update
        short: { en: Rolling update, zh: 滚动更新 }
        assumes: [why-kubernetes]
        labs: [rolling-update]
      - id: autoscaling
        short: { en: Autoscaling, zh: 弹性伸缩 }
        assumes: [rolling-update]
        labs: [hpa, cluster-autoscaler]
      - id: helm
        short: { en: Helm, zh: Helm }
        assumes: [rolling-update]
        labs: [helm]
        practice: [helm]

  - id: scheduler
    title: { en: The scheduler, zh: 调度器 }
    summary:
      en: How a pod finds its node, and what happens when there is none.
      zh: Pod 怎样找到自己的节点，找不到时又会发生什么。
    lessons:
      - id: scheduler
        short: { en: Filter and score, zh: 过滤与打分 }
        assumes: [why-kubernetes]
        labs: [scheduler]
      - id: scheduler-architecture
        short: { en: Scheduling queue, zh: 调度队列 }
        assumes: [informer, scheduler]
        labs: [scheduling-queue]
      - id: scheduler-framework
        short: { en: Framework, zh: 调度框架 }
        assumes: [scheduler-architecture]
        labs: [scheduling-framework]
      - id: preemption
        short: { en: Preemption, zh: 抢占 }
        assumes: [scheduler-framework]
        labs: [preemption]

  - id: node
    title: { en: The node, zh: 节点 }
    summary:
      en: What turns a pod's description into processes, addresses and disks on one machine.
      zh: 在一台机器上，把 Pod 的描述变成进程、地址和磁盘。
    lessons:
      - id: kubelet
        short: { en: kubelet, zh: kubelet }
        assumes: [dockershim]
        labs: [kubelet]
      - id: cri
        short: { en: "Runtime, CRI", zh: 运行时 CRI }
        assumes: [dockershim]
        labs: [cri, cri-exec]
      - id: cni
        short: { en: "Network, CNI", zh: 网络 CNI }
        assumes: [kubelet]
        labs: [cni]
      - id: csi
        short: { en: "Storage, CSI", zh: 存储 CSI }
        assumes: [kubelet]
        labs: [csi]
      - id: service
        short: { en: Services, zh: Service }
        assumes: [cni]
        labs: [kube-proxy]

  - id: workloads
    title: { en: Workloads and their lifecycle, zh: 工作负载与生命周期 }
    summary:
      en: Who deletes a pod, when it is safe to replace one, and how finished work is counted.
      zh: Pod 由谁来删，什么时候才能放心替换，做完的工作又怎样计数。
    lessons:
      - id: ownership
        short: { en: Ownership, zh: 属主与回收 }
        assumes: [informer]
        labs: [ownership]
      - id: node-health
        short: { en: Node health, zh: 节点健康 }
        assumes: [kubelet]
        labs: [node-health]
      - id: statefulsets
        short: { en: StatefulSets, zh: StatefulSet }
        assumes: [rolling-update, node-health]
        labs: [statefulsets]
      - id: jobs
        short: { en: Jobs, zh: Job }
        assumes: [ownership]
        labs: [jobs]

  - id: traffic
    title: { en: Traffic, zh: 流量 }
    summary:
      en: How a request finds a pod by name, who may connect to it, and how traffic from outside is routed.
      zh: 请求怎样凭名字找到 Pod，谁可以连接它，集群外的流量又怎样路由进来。
    lessons:
      - id: dns
        short: { en: Cluster DNS, zh: 集群 DNS }
        assumes: [service]
        labs: [dns]
      - id: network-policy
        short: { en: NetworkPolicy, zh: 网络策略 }
        assumes: [dns]
        labs: [network-policy]
      - id: gateway-api
        short: { en: Gateway API, zh: Gateway API }
        assumes: [service]
        labs: [gateway-api]

  - id: platform
    title: { en: Sharing a cluster, zh: 共用一个集群 }
    summary:
      en: Several tools write one object, and several jobs want the same GPUs.
      zh: 多个工具写同一个对象，多个作业争同一批 GPU。
    lessons:
      - id: server-side-apply
        short: { en: Apply and GitOps, zh: Apply 与 GitOps }
        assumes: [rolling-update]
        labs: [server-side-apply]
      - id: gpus
        short: { en: GPUs, zh: GPU }
        assumes: [scheduler]
        labs: [gpus]

  - id: operations
    title: { en: Running it, zh: 运维 }
    summary:
      en: Finding out what is wrong, and keeping large clusters healthy.
      zh: 找出问题在哪里，让大集群保持健康。
    lessons:
      - id: pod-diagnosis
        short: { en: Diagnosis, zh: 故障诊断 }
        assumes: [scheduler, kubelet]
        labs: [pod-doctor]
        practice: [pod-doctor]
      - id: large-clusters
        short: { en: Scale, zh: 大规模集群 }
        assumes: [watch-cache, flow-control]
        labs: [large-cluster]
      - id: config-ports
        short: { en: Configuration, zh: 配置与端口 }
        assumes: [service]
        labs: [config-resolver]
        practice: [config-resolver]
      - id: clustering-an-app
        short: { en: Moving in, zh: 应用上集群 }
        assumes: [rolling-update, service]
        labs: [app-cluster]

  - id: community
    title: { en: The community, zh: 社区 }
    summary:
      en: How to ask, how to contribute, and how open source pays.
      zh: 怎样提问，怎样贡献，开源又怎样养活自己。
    lessons:
      - id: asking-questions
        short: { en: Asking, zh: 提问 }
        assumes: [why-kubernetes]
        labs: [question-triage]
        practice: [question-triage]
      - id: contributing
        short: { en: Contributing, zh: 贡献 }
        assumes: [asking-questions]
        labs: [contributor-bot]
        practice: [contributor-bot]
      - id: open-source-business
        short: { en: Business, zh: 商业模式 }
        assumes: [contributing]
        labs: [metering]
        practice: [metering]

  - id: capstone
    title: { en: Capstone, zh: 毕业设计 }
    summary:
      en: The components you have built, put together into a cluster.
      zh: 把你写过的组件拼成一个集群。
    lessons:
      - id: capstone
        short: { en: Your own Kubernetes, zh: 你自己的 Kubernetes }
        assumes: [etcd, apiserver-chain, scheduler, kubelet]

# The path of a reader who has chosen no track.
path:
  # Short steps of changing kinds: first the whole system, then the parts that a user of kubectl meets every day.
  start:
    - lesson: why-kubernetes
    - { lab: reconcile-loop, stages: [missing, drift] }
    - lesson: kubectl-basics
    - mission: deploy
    - lesson: kubectl-apply
    - mission: pods-come-back
    - { lab: reconcile-loop, stages: [events] }
    - lesson: rolling-update
    - mission: bad-release
    - { lab: reconcile-loop, stages: [scaling] }
    - lesson: scheduler
    - mission: pods-stay-pending
    - { lab: reconcile-loop, stages: [deletion] }
    - lesson: dockershim
    - { lab: reconcile-loop, stages: [status] }
    - lesson: kubelet
    - mission: restarts-without-errors
    - { lab: reconcile-loop, stages: [bounded] }
    - mission: pod-vanishes
    - { lab: rolling-update, stages: [server, traffic] }
    - lesson: pod-diagnosis
    - mission: worker-keeps-exiting
  # Long labs alternate with short ones, and consensus comes late.
  order:
    - lesson: why-kubernetes
    - lesson: rolling-update
    - lesson: dockershim
    - lesson: scheduler
    - lesson: apiserver-chain
    - lesson: access-control
    - lesson: etcd
    - lesson: autoscaling
    - lesson: client-objects
    - lesson: workqueue
    - lesson: informer
    - lesson: ownership
    - lesson: admission
    - lesson: kubelet
    - lesson: node-health
    - mission: lost-node
    - lesson: pod-diagnosis
    - mission: stuck-pod
    - lesson: cni
    - lesson: service
    - lesson: dns
    - lesson: network-policy
    - lesson: config-ports
    - lesson: crd-operator
    - lesson: jobs
    - lesson: resync
    - lesson: csi
    - lesson: statefulsets
    - lesson: gateway-api
    - lesson: helm
    - lesson: server-side-apply
    - mission: drain
    - lesson: cri
    - lesson: watch-cache
    - lesson: scheduler-architecture
    - lesson: scheduler-framework
    - lesson: preemption
    - lesson: gpus
    - lesson: clustering-an-app
    - lesson: flow-control
    - mission: flood
    - lesson: large-clusters
    - lesson: high-availability
    - lesson: raft-election
    - mission: etcd-partition
    - lesson: raft-log
    - lesson: capstone
    # Nothing else builds on these.
    - lesson: zookeeper
    - lesson: asking-questions
    - lesson: contributing
    - lesson: open-source-business

tracks:
  - id: five-components
    title: { en: Build five central components, zh: 实现五个核心组件 }
    audience:
      en: For developers who learn by building. Write the work queue, the informer, the scheduler, the admission chain and Raft, and then run them as one cluster.
      zh: 适合喜欢边写边学的开发者。亲手实现工作队列、Informer、调度器、准入链和 Raft，再让它们组成一个集群跑起来。
    steps:
      - lesson: why-kubernetes
      - lab: reconcile-loop
        stages: [missing, drift, events, scaling]
      - lesson: kubectl-apply
      - lesson: workqueue
      - lab: workqueue
      - break-it: workqueue
      - lesson: etcd
      - lesson: informer
      - lab: informer
        stages: [reflector, failures, queue, store, process-deltas]
      - break-it: informer
      - lesson: scheduler
      - lab: scheduler
        stages: [filter, taint-count, normalize, fit, total, select, message]
      - break-it: scheduler
      - lesson: apiserver-chain
      - lesson: admission
      - lab: admission-chain
        stages: [chain, matching, policy]
      - break-it: admission-chain
      - lesson: raft-election
      - lab: raft-election
      - break-it: raft-election
      - lesson: raft-log
      - lab: raft-log
        stages: [follower, match, majority, propose, apply]
    finale: true

  - id: weekend
    title: { en: A weekend tour, zh: 周末速览 }
    audience:
      en: For anyone who uses kubectl and wonders what happens next. Follow one command through the main components, write a few small pieces in TypeScript, and reboot a node without an outage.
      zh: 适合会用 kubectl、想知道命令背后发生了什么的人。跟着一条命令走过各个主要组件，用 TypeScript 写几小段，最后在不中断服务的前提下重启一个节点。
    steps:
      - lesson: why-kubernetes
      - lab: reconcile-loop
        stages: [missing, drift, events, scaling]
      - mission: deploy
      - lesson: kubectl-apply
      - mission: pods-come-back
      - mission: pod-vanishes
      - lesson: scheduler
      - mission: pods-stay-pending
      - lab: scheduler
        stages: [filter, taint-count, normalize]
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - lab: kubelet
        stages: [restarts]
      - lesson: cni
      - lesson: service
      - mission: connection-refused
      - lesson: rolling-update
      - mission: bad-release
      - lab: rolling-update
        stages: [server, traffic]
      - mission: lost-node
      - mission: drain
    ending: { mission: drain }

  - id: operators
    title: { en: Write operators, zh: 编写 Operator }
    audience:
      en: For developers who write controllers. Learn what informers and work queues guarantee, and how to act on a stale cache. Then build an operator, and watch it survive crashes on the cluster.
      zh: 适合要写控制器的开发者。先弄清 Informer 和工作队列保证了什么、缓存过时了该怎么办，再写一个 Operator，看它在集群里经受崩溃的考验。
    steps:
      - lesson: why-kubernetes
      - lab: reconcile-loop
        stages: [missing, drift, events, scaling]
      - lesson: workqueue
      - mission: scaling-ignored
      - lesson: etcd
      - lesson: informer
      - lab: reconcile-loop
        stages: [deletion, status, bounded]
      - lesson: ownership
      - lesson: crd-operator
      - mission: setting-disappears
      - lab: operator
    ending: { finale: operator }

  - id: on-call
    title: { en: Go on call, zh: 值班排障 }
    audience:
      en: For SREs and anyone who gets paged. Learn where each component records what went wrong, from DNS to silent nodes, and practice on incidents in a live cluster. The missions on this track are solved in the terminal.
      zh: 适合 SRE 和要值班的工程师。从 DNS 到失联的节点，了解各个组件把故障线索记在哪里，再到运行中的集群里实战排障。这条路线上的任务都在终端里完成。
    steps:
      - lesson: kubectl-basics
      - mission: deploy
      - lesson: why-kubernetes
      - mission: pods-come-back
      - lesson: kubectl-apply
      - lesson: rolling-update
      - mission: bad-release
      - mission: rollout-never-finishes
      - lesson: scheduler
      - mission: pods-stay-pending
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - lesson: node-health
      - mission: node-drops-out
      - mission: lost-node
      - lesson: pod-diagnosis
      - mission: worker-keeps-exiting
      - mission: stuck-pod
      - lesson: cni
      - mission: requests-time-out
      - lesson: service
      - mission: connection-refused
      - lesson: dns
      - mission: host-not-found
      - mission: slow-payments
      - lesson: csi
      - mission: database-stays-down
      - lesson: apiserver-chain
      - lesson: access-control
      - mission: pipeline-forbidden
      - lesson: admission
      - mission: deployment-without-pods
      - mission: nothing-can-be-deployed
      - lesson: flow-control
      - mission: flood
      - lesson: etcd
      - lesson: high-availability
      - mission: etcd-partition
      - mission: on-call
    ending: { mission: on-call }

  - id: workloads
    title: { en: Run stateful and batch work, zh: 有状态与批处理负载 }
    audience:
      en: For engineers who run databases and batch jobs on Kubernetes. Write the controllers that delete, replace and count pods, and learn what they guarantee when a cache is stale or a node goes silent.
      zh: 适合在 Kubernetes 上运行数据库和批处理作业的工程师。亲手实现负责删除、替换和统计 Pod 的控制器，弄清缓存过期、节点失联时它们还能保证什么。
    steps:
      - lesson: why-kubernetes
      - mission: pods-come-back
      - lesson: etcd
      - lesson: informer
      - mission: pod-vanishes
      - lesson: ownership
      - mission: deletion-never-finishes
      - lab: ownership
      - break-it: ownership
      - mission: cleanup-breaks-app
      - lesson: jobs
      - mission: import-never-completes
      - lab: jobs
      - mission: too-many-job-pods
      - mission: backups-stopped
      - lesson: dockershim
      - lesson: kubelet
      - mission: pod-keeps-being-replaced
      - lesson: node-health
      - mission: node-drops-out
      - lab: node-health
      - mission: pods-never-move
      - lesson: rolling-update
      - lesson: statefulsets
      - mission: patch-never-arrives
      - lab: statefulsets
      - mission: duplicate-entry-numbers
    ending: { mission: duplicate-entry-numbers }

  - id: traffic
    title: { en: Follow a request, zh: 追踪一个请求 }
    audience:
      en: For engineers who debug connections. Release a service without losing a request, and write the cluster's DNS, a policy compiler and a gateway's routing. Then work through two real network outages.
      zh: 适合经常排查连接问题的工程师。先做到发布时不丢请求，再亲手实现集群 DNS、网络策略编译器和网关的路由，最后处理两起源自真实事故的网络故障。
    steps:
      - lesson: why-kubernetes
      - mission: deploy
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - lesson: cni
      - lesson: service
      - mission: connection-refused
      - lesson: rolling-update
      - lab: rolling-update
        stages: [server, traffic]
      - mission: errors-in-every-release
      - lesson: dns
      - mission: new-name-unreachable
      - lab: dns
      - mission: slow-payments
      - lesson: network-policy
      - mission: orders-stop-after-change
      - lab: network-policy
      - mission: scanner-gets-in
      - lesson: gateway-api
      - mission: gateway-answers-404
      - lab: gateway-api
        stages: [matches, attach, backends]
      - mission: some-payments-fail
      - mission: down-after-upgrade
      - mission: everything-fails-at-once
    ending: { mission: everything-fails-at-once }

  - id: platform
    title: { en: Run a shared cluster, zh: 运营共享集群 }
    audience:
      en: For platform teams. Learn who owns a field under GitOps, who may read a Secret, and how jobs share GPUs. Then work through two real outages in which one workload harmed all others.
      zh: 适合平台团队。弄清 GitOps 之下字段归谁所有、谁能读取 Secret、作业怎样共用 GPU，再处理两起源自真实事故的故障：一个负载拖垮了所有人。
    steps:
      - lesson: why-kubernetes
      - lesson: rolling-update
      - mission: bad-release
      - lesson: autoscaling
      - mission: never-scales-down
      - lesson: etcd
      - lesson: server-side-apply
      - mission: setting-never-goes
      - lab: server-side-apply
      - mission: cleanup-commit
      - lesson: apiserver-chain
      - lesson: access-control
      - mission: secrets-readable
      - lesson: informer
      - lesson: watch-cache
      - mission: ghost-objects
      - lesson: scheduler
      - lesson: gpus
      - mission: idle-gpus
      - lab: gpus
      - lesson: scheduler-architecture
      - lesson: scheduler-framework
      - mission: zone-without-replica
      - lesson: preemption
      - mission: writes-fail-after-onboarding
      - lesson: flow-control
      - mission: locked-out
    ending: { mission: locked-out }

  - id: scheduler
    title: { en: Understand the scheduler, zh: 吃透调度器 }
    audience:
      en: For platform and batch engineers who tune or extend scheduling. Write the filters, the queue, the cache and preemption's choice of victims, and then hand out GPUs to competing jobs.
      zh: 适合需要调优或扩展调度的平台、批处理工程师。亲手实现过滤插件、调度队列、缓存和抢占时牺牲者的选择，最后为互相争抢的作业分配 GPU。
    steps:
      - lesson: why-kubernetes
      - lesson: scheduler
      - mission: pods-stay-pending
      - lab: scheduler
        stages: [filter, taint-count, normalize, fit, total, select, message, neighbours]
      - break-it: scheduler
      - mission: pending-with-room
      - lesson: etcd
      - lesson: informer
      - mission: zone-without-replica
      - lesson: scheduler-architecture
      - lab: scheduling-queue
        stages: [order, backoff, events, flight, cache, binding]
      - lesson: scheduler-framework
      - lesson: preemption
      - lab: preemption
        stages: [cost, victims]
      - mission: wrong-pod-preempted
      - lesson: gpus
      - lab: gpus
      - mission: training-never-starts
    ending: { mission: training-never-starts }

  - id: node
    title: { en: Understand the node, zh: 吃透节点 }
    audience:
      en: For engineers who work on runtimes, networking or storage. Write the code that starts a pod and gives it a container, an IP address and a disk. Then watch one pod run on your node.
      zh: 适合从事容器运行时、网络或存储的工程师。亲手写出启动 Pod 的代码，为它提供容器、IP 地址和磁盘，最后看着一个 Pod 在你的节点上跑起来。
    steps:
      - lesson: why-kubernetes
      - lesson: kubectl-apply
      - mission: deploy
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - lab: kubelet
        stages: [restarts, actions, sync, loop]
      - mission: killed-despite-probes
      - lesson: cri
      - mission: container-never-starts
      - lab: cri
        stages: [layers, bundle, runtime]
      - lesson: cni
      - lab: cni
        stages: [ranges, addresses, bridge, cleanup, checks, routes]
      - lesson: service
      - mission: connection-refused
      - lab: kube-proxy
        stages: [endpoints, policies, addresses, updates]
      - mission: one-pod-does-all
      - lesson: csi
      - mission: restore-stays-pending
      - lab: csi
    ending: { finale: node }

  - id: consensus
    title: { en: Build consensus, zh: 实现共识算法 }
    audience:
      en: For students of distributed systems. Write a versioned store with watches, then Raft, and elect a leader with a lease. Test them under crashes and network partitions.
      zh: 适合学习分布式系统的人。实现支持 watch 的多版本存储和 Raft，再用租约完成选主，并让它们经受崩溃和网络分区的考验。
    steps:
      - lesson: why-kubernetes
      - lesson: etcd
      - lab: mvcc-store
        stages: [store, watch, index, compaction, txn]
      - lesson: raft-election
      - lab: raft-election
      - break-it: raft-election
      - mission: kubectl-times-out
      - lesson: raft-log
      - lab: raft-log
        stages: [follower, match, majority, propose, apply]
      - mission: etcd-maintenance
      - lesson: high-availability
      - mission: etcd-partition
      - lab: leader-lease
        stages: [lock, acquire, lead, release, cluster]
      - mission: standby-never-leads
    ending: { finale: components, chapter: etcd }

# A student who finished a released track stays finished, and a remix that offered it still does.
# The first ten are each track's shortest version up to 1.3, whose steps the other versions had too.
formerTracks:
  - id: five-components
    steps:
      - lesson: why-kubernetes
      - { lab: reconcile-loop, stages: [missing, drift, events, scaling] }
      - lesson: kubectl-apply
      - lesson: workqueue
      - lab: workqueue
      - lesson: etcd
      - lesson: informer
      - { lab: informer, stages: [reflector, failures, queue, store, process-deltas] }
      - lesson: scheduler
      - { lab: scheduler, stages: [filter, taint-count, normalize, fit, total, select, message] }
      - lesson: apiserver-chain
      - lesson: admission
      - { lab: admission-chain, stages: [chain, matching, policy] }
      - lesson: raft-election
      - lab: raft-election
      - lesson: raft-log
      - { lab: raft-log, stages: [follower, progress, leader, apply] }

  - id: weekend
    steps:
      - lesson: why-kubernetes
      - { lab: reconcile-loop, stages: [missing, drift, events, scaling] }
      - mission: deploy
      - lesson: etcd
      - lesson: apiserver-chain
      - { lab: handler-chain, stages: [info, filters] }
      - lesson: informer
      - lesson: workqueue
      - { lab: workqueue, stages: [queue] }
      - lesson: rolling-update
      - mission: bad-release
      - lesson: scheduler
      - { lab: scheduler, stages: [filter] }
      - lesson: dockershim
      - lesson: kubelet
      - { lab: kubelet, stages: [restarts] }
      - lesson: cni
      - lesson: service
      - mission: connection-refused
      - lesson: capstone
      - mission: lost-node

  - id: operators
    steps:
      - lesson: why-kubernetes
      - lab: reconcile-loop
      - lesson: etcd
      - lesson: apiserver-chain
      - lesson: client-objects
      - mission: release-conflicts
      - lesson: informer
      - { lab: informer, stages: [indexer, queue, reflector] }
      - lesson: resync
      - lesson: workqueue
      - lab: workqueue
      - mission: scaling-ignored
      - lesson: admission
      - lesson: crd-operator
      - lab: operator
      - mission: namespace-terminating
      - mission: setting-disappears
      - lesson: high-availability

  - id: on-call
    steps:
      - lesson: why-kubernetes
      - mission: deploy
      - lesson: rolling-update
      - mission: bad-release
      - mission: rollout-never-finishes
      - lesson: scheduler
      - mission: pods-stay-pending
      - mission: drain
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - mission: container-never-starts
      - mission: lost-node
      - lesson: pod-diagnosis
      - mission: worker-keeps-exiting
      - mission: stuck-pod
      - lesson: cni
      - mission: requests-time-out
      - lesson: service
      - mission: connection-refused
      - mission: host-not-found
      - lesson: csi
      - mission: database-stays-down
      - lesson: apiserver-chain
      - lesson: access-control
      - mission: pipeline-forbidden
      - lesson: admission
      - mission: deployment-without-pods
      - mission: nothing-can-be-deployed
      - lesson: flow-control
      - mission: flood
      - lesson: autoscaling
      - mission: replicas-come-and-go
      - lesson: etcd
      - lesson: high-availability
      - mission: kubectl-times-out
      - mission: etcd-partition
      - mission: on-call

  - id: workloads
    steps:
      - lesson: why-kubernetes
      - lesson: rolling-update
      - lesson: etcd
      - lesson: informer
      - lesson: ownership
      - mission: deletion-never-finishes
      - lab: ownership
      - mission: cleanup-breaks-app
      - lesson: jobs
      - mission: import-never-completes
      - lab: jobs
      - mission: backups-stopped
      - lesson: dockershim
      - lesson: kubelet
      - mission: pod-keeps-being-replaced
      - lesson: node-health
      - mission: node-drops-out
      - lab: node-health
      - mission: pods-never-move
      - lesson: statefulsets
      - mission: patch-never-arrives
      - lab: statefulsets
      - mission: duplicate-entry-numbers

  - id: traffic
    steps:
      - lesson: why-kubernetes
      - lesson: dockershim
      - lesson: kubelet
      - lesson: cni
      - lesson: service
      - mission: connection-refused
      - lesson: dns
      - mission: new-name-unreachable
      - lab: dns
      - mission: slow-payments
      - lesson: network-policy
      - mission: orders-stop-after-change
      - lab: network-policy
      - mission: scanner-gets-in
      - lesson: gateway-api
      - mission: gateway-answers-404
      - lab: gateway-api
      - mission: some-payments-fail
      - mission: down-after-upgrade
      - mission: everything-fails-at-once

  - id: platform
    steps:
      - lesson: why-kubernetes
      - lesson: rolling-update
      - lesson: autoscaling
      - lesson: server-side-apply
      - mission: setting-never-goes
      - lab: server-side-apply
      - mission: cleanup-commit
      - lesson: scheduler
      - lesson: gpus
      - mission: idle-gpus
      - lab: gpus
      - mission: training-never-starts
      - lesson: etcd
      - lesson: informer
      - lesson: scheduler-architecture
      - lesson: scheduler-framework
      - lesson: preemption
      - mission: writes-fail-after-onboarding
      - lesson: apiserver-chain
      - lesson: flow-control
      - mission: locked-out

  - id: scheduler
    steps:
      - lesson: why-kubernetes
      - lesson: scheduler
      - lab: scheduler
      - mission: pods-stay-pending
      - mission: zone-without-replica
      - lesson: etcd
      - lesson: informer
      - lesson: scheduler-architecture
      - { lab: scheduling-queue, stages: [order, backoff, events] }
      - lesson: scheduler-framework
      - { lab: scheduling-framework, stages: [filter, reserve, cycle] }
      - lesson: preemption
      - { lab: preemption, stages: [cost, victims, choice] }
      - mission: drain
      - mission: wrong-pod-preempted

  - id: node
    steps:
      - lesson: why-kubernetes
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - { lab: kubelet, stages: [restarts, actions, init, probes, phase, conditions, sync] }
      - lesson: cri
      - { lab: cri, stages: [reference, layers] }
      - lesson: cni
      - { lab: cni, stages: [ranges, addresses, bridge] }
      - lesson: service
      - mission: connection-refused
      - { lab: kube-proxy, stages: [endpoints, affinity, policies] }
      - lesson: csi
      - mission: restore-stays-pending
      - { lab: csi, stages: [create, refuse, attach, stage, publish] }
      - lesson: scheduler
      - lesson: pod-diagnosis
      - mission: stuck-pod

  - id: consensus
    steps:
      - lesson: why-kubernetes
      - lesson: etcd
      - { lab: mvcc-store, stages: [index, store, compaction, txn] }
      - lesson: raft-election
      - lab: raft-election
      - mission: kubectl-times-out
      - lesson: raft-log
      - lab: raft-log
      - mission: etcd-maintenance
      - lesson: high-availability
      - { lab: leader-lease, stages: [quorum, lock, acquire, lead] }
      - lesson: zookeeper
      - mission: etcd-partition
      - mission: standby-never-leads

  # These are the versions of 1.4.
  - id: weekend
    steps:
      - lesson: why-kubernetes
      - { lab: reconcile-loop, stages: [missing, drift, events, scaling] }
      - mission: deploy
      - lesson: kubectl-apply
      - lesson: apiserver-chain
      - mission: pods-come-back
      - lesson: etcd
      - lesson: informer
      - mission: pod-vanishes
      - lesson: workqueue
      - { lab: workqueue, stages: [queue, shutdown] }
      - lesson: scheduler
      - { lab: scheduler, stages: [filter, taint-count, normalize] }
      - lesson: dockershim
      - lesson: kubelet
      - { lab: kubelet, stages: [restarts] }
      - lesson: cni
      - lesson: service
      - mission: connection-refused
      - lesson: rolling-update
      - mission: bad-release
      - { lab: rolling-update, stages: [server, traffic] }
      - lesson: capstone
      - mission: lost-node
      - mission: drain

  - id: operators
    steps:
      - lesson: why-kubernetes
      - { lab: reconcile-loop, stages: [missing, drift, events, scaling] }
      - lesson: apiserver-chain
      - lesson: client-objects
      - mission: release-conflicts
      - lesson: workqueue
      - lab: workqueue
      - break-it: workqueue
      - mission: scaling-ignored
      - lesson: etcd
      - lesson: informer
      - { lab: informer, stages: [reflector, failures, queue, store, process-deltas] }
      - break-it: informer
      - lesson: resync
      - lesson: ownership
      - { lab: ownership, stages: [expectations] }
      - { lab: reconcile-loop, stages: [deletion, status, bounded] }
      - lesson: high-availability
      - lesson: crd-operator
      - mission: namespace-terminating
      - mission: setting-disappears
      - lab: operator

  - id: on-call
    steps:
      - lesson: kubectl-basics
      - mission: deploy
      - lesson: why-kubernetes
      - mission: pods-come-back
      - lesson: kubectl-apply
      - lesson: rolling-update
      - mission: bad-release
      - mission: rollout-never-finishes
      - lesson: scheduler
      - mission: pods-stay-pending
      - mission: drain
      - lesson: dockershim
      - lesson: kubelet
      - mission: restarts-without-errors
      - lesson: node-health
      - mission: node-drops-out
      - mission: lost-node
      - lesson: pod-diagnosis
      - mission: worker-keeps-exiting
      - mission: stuck-pod
      - lesson: cni
      - mission: requests-time-out
      - lesson: service
      - mission: connection-refused
      - lesson: dns
      - mission: host-not-found
      - mission: slow-payments
      - lesson: csi
      - mission: database-stays-down
      - lesson: apiserver-chain
      - lesson: access-control
      - mission: pipeline-forbidden
      - lesson: admission
      - mission: deployment-without-pods
      - mission: nothing-can-be-deployed
      - lesson: flow-control
      - mission: flood
      - lesson: etcd
      - lesson: high-availability
      - mission: etcd-partition
      - mission: everything-fails-at-once
      - mission: on-call

  - id: platform
    steps:
      - lesson: why-kubernetes
      - lesson: rolling-update
      - mission: bad-release
      - lesson: autoscaling
      - mission: never-scales-down
      - lesson: etcd
      - lesson: server-side-apply
      - mission: setting-never-goes
      - lab: server-side-apply
      - mission: cleanup-commit
      - lesson: apiserver-chain
      - lesson: access-control
      - mission: secrets-readable
      - lesson: informer
      - lesson: watch-cache
      - mission: ghost-objects
      - lesson: scheduler
      - lesson: gpus
      - mission: idle-gpus
      - lab: gpus
      - lesson: scheduler-architecture
      - lesson: scheduler-framework
      - mission: training-never-starts
      - lesson: preemption
      - mission: writes-fail-after-onboarding
      - lesson: flow-control
      - mission: locked-out

  - id: scheduler
    steps:
      - lesson: why-kubernetes
      - lesson: scheduler
      - mission: pods-stay-pending
      - { lab: scheduler, stages: [filter, taint-count, normalize, fit, total, select, message, neighbours] }
      - break-it: scheduler
      - mission: pending-with-room
      - lesson: etcd
      - lesson: informer
      - mission: zone-without-replica
      - lesson: scheduler-architecture
      - { lab: scheduling-queue, stages: [order, backoff, events, flight, cache, binding] }
      - lesson: scheduler-framework
      - lesson: preemption
      - { lab: preemption, stages: [cost, victims] }
      - mission: drain
      - mission: wrong-pod-preempted
      - lesson: gpus
      - mission: training-never-starts
      - lab: gpus
