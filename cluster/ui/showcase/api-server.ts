import { mistakes } from "../../live/mistakes";
import type { Showcases } from "./showcase";

/** Reads the ConfigMap `notes` at the revision that is saved in the file `version`. */
const readOldNotes = `kubectl get --raw "/api/v1/namespaces/default/configmaps?fieldSelector=metadata.name=notes&resourceVersionMatch=Exact&resourceVersion=$(cat version)" | jq -c '.items[].data'`;

/** The labs about etcd and the API server. */
export const apiServer: Showcases = {
  "mvcc-store": {
    role: {
      en: "Every member of the cluster's etcd keeps its data in your store. Each object is one of your keys, and its `resourceVersion` is the revision that your store gave to the write.",
      zh: "集群里 etcd 的每个成员都用你的存储保存数据。每个对象都是其中的一个 key，对象的 `resourceVersion` 就是你的存储分配给那次写入的 revision。",
    },
    demonstrations: [
      {
        file: "write_txn.ts",
        commands: [
          "kubectl create configmap notes -o yaml > copy.yaml",
          "kubectl label configmap notes color=blue",
          "kubectl replace -f copy.yaml",
        ],
        outcome: {
          en: "The label gives the key a new `modRevision`. The saved copy still has the old one, so it is refused with a conflict, and the label is not lost.",
          zh: "加上标签之后，这个 key 有了新的 `modRevision`。保存的副本里还是旧的那个，所以它因冲突被拒绝，标签没有丢。",
        },
      },
      {
        file: "key_index.ts",
        commands: [
          "kubectl create configmap notes -o yaml | grep resourceVersion",
          "kubectl label configmap notes color=blue -o yaml | grep resourceVersion",
          "kubectl delete configmap notes --wait=false",
          "kubectl get configmap notes",
        ],
        outcome: {
          en: "Each write gets a higher revision. After the deletion, your index no longer finds the key.",
          zh: "每次写入都得到一个更大的 revision。删除之后，你的索引就查不到这个 key 了。",
        },
      },
      {
        file: "store.ts",
        commands: [
          "kubectl create configmap notes --from-literal=color=red -o jsonpath='{.metadata.resourceVersion}' > version",
          `kubectl patch configmap notes -p '{"data":{"color":"blue"}}'`,
          readOldNotes,
          "sleep 610",
          readOldNotes,
          "kubectl get configmap notes -o jsonpath='{.data}'",
        ],
        outcome: {
          en: "The ConfigMap is blue, but a read at the old revision still finds it red. Ten minutes later, your store has compacted that revision, and refuses the same read. The current value is still there.",
          zh: "ConfigMap 已经改成 blue，但按旧的 revision 读取，得到的仍是 red。十分钟后，你的 store 压缩掉了那个 revision，同样的读取就被拒绝了，而当前的值还在。",
        },
      },
    ],
  },
  "zk-recipes": {
    role: {
      en: "The cluster has no ZooKeeper, so it doesn't run your code. Its two schedulers solve the same problem as your election, with a Lease object that expires in place of an ephemeral znode.",
      zh: "集群里没有 ZooKeeper，所以不会运行你的代码。但它的两个调度器要解决和你的选主一样的问题，只是用会过期的 Lease 对象代替了临时节点。",
    },
    demonstrations: [
      {
        commands: [
          "kubectl get lease kube-scheduler -n kube-system",
          "fault stop scheduler",
          "sleep 25",
          "kubectl get lease kube-scheduler -n kube-system",
        ],
        outcome: {
          en: "The leader is stopped. Once its Lease has expired, `scheduler-2` holds it.",
          zh: "Leader 被停掉了。它的 Lease 过期之后，持有者变成了 `scheduler-2`。",
        },
      },
    ],
  },
  "handler-chain": {
    role: {
      en: "Every request to the cluster's API server passes through your filters, from kubectl and from each controller. They work out what is being asked and by whom, and turn away what isn't allowed.",
      zh: "发往集群 API Server 的每个请求都要经过你的过滤器，不管它来自 kubectl 还是某个控制器。它们弄清楚是谁在请求什么，并拦下没有权限的请求。",
    },
    demonstrations: [
      {
        file: "request_info.ts",
        commands: [
          "kubectl run web --image=nginx",
          "kubectl create role pod-reader --verb=get --resource=pods",
          "kubectl create rolebinding alice --role=pod-reader --user=alice",
          "sleep 5",
          "kubectl get pod web --as=alice",
          "kubectl get pods --as=alice",
          "kubectl logs web --as=alice",
        ],
        outcome: {
          en: "Alice may only `get` pods, and all three of her requests are HTTP GETs. Your parser reads the second as a `list` and the third as `pods/log`, so the two Forbidden errors are the right result.",
          zh: "Alice 只有 `get` Pod 的权限，而她的三个请求都是 HTTP GET。你的代码把第二个解析成 `list`，把第三个解析成 `pods/log`，所以这两个请求被 Forbidden 拒绝，这正是预期的结果。",
        },
      },
      {
        file: "authorization.ts",
        commands: ["kubectl get node n3", "kubectl delete node n3 --as=mallory"],
        outcome: {
          en: "Your authorization filter lets the admin's request through. The second request is made as `mallory`, and your filter answers Forbidden.",
          zh: "你的鉴权过滤器放行了管理员的请求。第二个请求以 `mallory` 的身份发出，被它以 Forbidden 拒绝。",
        },
      },
    ],
  },
  rbac: {
    role: {
      en: "The API server asks your authorizer about each request from a user who isn't an admin. It decides by the Roles and bindings that exist at that moment.",
      zh: "管理员以外的用户每发一个请求，API Server 都会来问你的鉴权器。它根据此刻存在的 Role 和绑定做出决定。",
    },
    demonstrations: [
      {
        file: "resolver.ts",
        commands: [
          "kubectl create clusterrole reader --verb=get --resource=secrets",
          "kubectl create rolebinding alice --clusterrole=reader --user=alice",
          "sleep 1",
          "kubectl auth can-i get secrets --as=alice",
          "kubectl auth can-i get secrets -n kube-system --as=alice",
        ],
        outcome: {
          en: "A RoleBinding gives Alice access in `default`. Your code answers yes for that namespace, and no for `kube-system`.",
          zh: "一个 RoleBinding 在 `default` 里给 Alice 授了权。你的代码对这个命名空间回答 yes，对 `kube-system` 回答 no。",
        },
      },
    ],
  },
  "fair-queuing": {
    role: {
      en: "When the API server is full, your queues decide which request runs next and which gets a 429. They keep one noisy client from shutting out the others.",
      zh: "API Server 满载时，下一个执行哪个请求、哪个请求收到 429，都由你的队列决定。有了它们，一个疯狂发请求的客户端就挤不走其他客户端。",
    },
    demonstrations: [
      {
        file: "queue_set.ts",
        commands: mistakes["fair-queuing"]!.demo,
        outcome: {
          en: "One client floods the API server. Another client's request has to wait, but still gets a 200.",
          zh: "一个客户端正在向 API Server 灌入大量请求。另一个客户端的请求虽然要排队，最终还是得到了 200。",
        },
      },
    ],
  },
  crd: {
    role: {
      en: "Each custom resource in the cluster is pruned, defaulted and validated by your code before it is stored.",
      zh: "集群里的每个自定义资源在保存之前，都由你的代码裁剪字段、填入默认值并校验。",
    },
    demonstrations: [
      {
        file: "pruning.ts",
        commands: mistakes.crd!.demo,
        outcome: {
          en: "The patch misspells `keep` as `kepe`. Your code prunes that field, so the object doesn't change.",
          zh: "补丁把 `keep` 拼成了 `kepe`。你的代码裁掉了这个字段，所以对象没有变化。",
        },
      },
    ],
  },
  "watch-cache": {
    role: {
      en: "Your cache stands between the API server and etcd. It serves the watches of every controller and kubelet from memory, and also the lists that don't need the very latest state.",
      zh: "你的缓存位于 API Server 和 etcd 之间。所有控制器和 kubelet 的 watch，以及不要求最新状态的 list，都由它直接从内存响应。",
    },
    demonstrations: [
      {
        file: "watch_cache.ts",
        commands: [
          "kubectl create configmap kept",
          "kubectl create configmap gone",
          "kubectl delete configmap gone",
          "kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0' | jq '.items[].metadata.name'",
        ],
        outcome: {
          en: "With `resourceVersion=0`, the list comes from your cache and not from etcd. It has `kept`, and has dropped `gone`.",
          zh: "带上 `resourceVersion=0` 之后，列表来自你的缓存，而不是 etcd。里面有 `kept`，`gone` 已经被移除了。",
        },
      },
    ],
  },
};
