# Breakages that were written without knowledge of `why`, for `npm run bench -- why`.
# cluster/tools/why/breakages.yaml describes the fields. This file has one more:
#
#   halfway  Texts of the English answer, steps included, that show a part of the cause
#
# Each symptom, cause and question was written before `why` was run. A model then judged the answers,
# and chose the texts so that they give its judgments. If an answer changes, read it and judge it again.
# `why` has since been repaired on these breakages, so breakages.slow.test.ts plays them too.
# A new measurement needs new breakages: move these to the tests' file first.

# Workloads

# Symptom: The Job has failed, and its pods show Error.
# Cause: Its command reads /migrations/schema.sql, which does not exist.
- name: a Job's command reads a file that is not there
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: batch/v1
      kind: Job
      metadata: { name: migrate }
      spec:
        backoffLimit: 1
        template:
          spec:
            restartPolicy: Never
            containers:
            - { name: migrate, image: busybox, command: [sh, -c, cat /migrations/schema.sql] }
      EOF
    - sleep 40; kubectl get jobs,pods
  ask: [why job/migrate]
  names: [/migrations/schema.sql, No such file]
  inconclusive: true

# Symptom: A CronJob that should run every 30 seconds has started no Job.
# Cause: The schedule "30 * * * *" means once an hour. The author meant every 30 seconds.
- name: a CronJob's schedule is misread
  run:
    - kubectl create cronjob report --image=busybox --schedule='30 * * * *' -- echo done
    - sleep 130; kubectl get cronjobs,jobs
  ask: [why cronjob/report]
  names: [.spec.schedule]

# Symptom: kubectl apply is refused.
# Cause: The manifest changes the Deployment's selector, which is immutable.
- name: a manifest changes a Deployment's selector
  run:
    - kubectl create deployment web --image=nginx; sleep 5
    - |
      kubectl apply -f - <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        selector: { matchLabels: { app: web, tier: front } }
        template:
          metadata: { labels: { app: web, tier: front } }
          spec: { containers: [{ name: nginx, image: nginx }] }
      EOF
  ask: [why request]
  names: [spec.selector, immutable]

# Symptom: A ReplicaSet was scaled to 4, but has 2 pods.
# Cause: Its Deployment asks for 2, and the Deployment controller scaled it back.
- name: a Deployment's ReplicaSet is scaled directly
  run:
    - kubectl create deployment web --image=nginx --replicas=2; sleep 5
    - kubectl scale $(kubectl get replicasets -o name) --replicas=4
    - sleep 10; kubectl get replicasets
  ask: [why $(kubectl get replicasets -o name)]
  names: [deployment/web]
  halfway: [from 4 to 2]

# Scheduling

# Symptom: A rollout is stuck, with one new pod Pending.
# Cause: Required anti-affinity allows one pod a node, and the old pods occupy all three nodes.
- name: anti-affinity leaves no node for a rollout's extra pod
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: web } } }
            containers: [{ name: nginx, image: "nginx:1.27" }]
      EOF
    - sleep 8; kubectl set image deployment/web nginx=nginx:1.28
    - sleep 15; kubectl get pods,nodes
  ask: [why deploy/web]
  names: [affinity, web-84586f79b7] # The old ReplicaSet
  halfway: [anti-affinity rules]

# Symptom: The pod stays Pending.
# Cause: It requests nvidia.com/gpu, which no node offers.
- name: a pod requests a GPU that no node has
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: train }
      spec:
        containers:
        - { name: train, image: pytorch, resources: { limits: { nvidia.com/gpu: 1 } } }
      EOF
    - sleep 20; kubectl get pods
  ask: [why pod/train]
  names: [Insufficient nvidia.com/gpu, resources.requests]

# Symptom: The pod stays Pending, and has no events.
# Cause: Its schedulerName is that of a scheduler which is not installed.
- name: a copied manifest names another scheduler
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: worker }
      spec:
        schedulerName: volcano
        containers: [{ name: worker, image: nginx }]
      EOF
    - sleep 20; kubectl get pods
  ask: [why pod/worker]
  names: [schedulerName, volcano]

# Networking

# Symptom: A request to the Service fails.
# Cause: The client calls the container's port 8080, but the Service has the port 80.
- name: a Service is called on its target port
  run:
    - kubectl create deployment web --image=guestbook:1.0
    - kubectl expose deployment web --port=80 --target-port=8080
    - kubectl run client --image=busybox -- sleep 3600
    - sleep 10; kubectl exec client -- curl -m 3 web:8080
  ask: [why request]
  names: [service/web, "8080", "[80]"]

# Symptom: The Ingress answers 404.
# Cause: Its only rule is for shop.example, and the request names the IP address as its host.
- name: an Ingress with a host is called by its IP address
  run:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80
    - kubectl create ingress web --rule='shop.example/*=web:80'
    - sleep 25; kubectl get ingress
    - curl $(kubectl get ingress web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
  ask: [why request]
  names: [203.0.113.1/, shop.example/]

# Symptom: A node port that worked refuses connections.
# Cause: The Service was created again without its type, so it is a ClusterIP Service.
- name: a Service was created again without its node port
  run:
    - kubectl create deployment web --image=nginx
    - kubectl create service nodeport web --tcp=80:80 --node-port=30080
    - sleep 8; curl n1:30080
    - kubectl delete service web; kubectl expose deployment web --port=80
    - sleep 5; curl n1:30080
  ask: [why request]
  names: ["30080", service/web]
  halfway: [No Service has the node port 30080]

# Storage

# Symptom: The Deployment's pod stays Pending.
# Cause: It names the claim db-data, but the claim is called data.
- name: a volume has the wrong claim name
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: db }
      spec:
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers: [{ name: db, image: postgres, volumeMounts: [{ name: data, mountPath: /data }] }]
            volumes: [{ name: data, persistentVolumeClaim: { claimName: db-data } }]
      EOF
    - sleep 15; kubectl get pods
  ask: [why deploy/db]
  names: [persistentvolumeclaim/db-data, "volumes[data]"]

# Symptom: After a scale-up, the new pods stay in ContainerCreating.
# Cause: All replicas share a ReadWriteOnce claim, which is attached to the first pod's node.
- name: replicas share a ReadWriteOnce claim
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: uploads }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: blog }
      spec:
        selector: { matchLabels: { app: blog } }
        template:
          metadata: { labels: { app: blog } }
          spec:
            containers: [{ name: blog, image: wordpress, volumeMounts: [{ name: uploads, mountPath: /uploads }] }]
            volumes: [{ name: uploads, persistentVolumeClaim: { claimName: uploads } }]
      EOF
    - sleep 15; kubectl scale deployment blog --replicas=3
    - sleep 30; kubectl get pods -o wide
  ask: [why deploy/blog]
  names: [persistentvolumeclaim/uploads, ReadWriteOnce]
  never: [still attached]
  halfway: [attached to node n2]

# Symptom: After a drain, the StatefulSet's pod stays Pending, although two nodes are free.
# Cause: Its local volume is on the drained node.
- name: a local volume is on a drained node
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: ssd }
      spec:
        storageClassName: local
        capacity: { storage: 1Gi }
        accessModes: [ReadWriteOnce]
        local: { path: /mnt/ssd }
        nodeAffinity:
          required:
            nodeSelectorTerms:
            - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [n2] }]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: { matchLabels: { app: db } }
        template:
          metadata: { labels: { app: db } }
          spec:
            containers: [{ name: db, image: postgres, volumeMounts: [{ name: data, mountPath: /data }] }]
        volumeClaimTemplates:
        - metadata: { name: data }
          spec: { storageClassName: local, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
      EOF
    - sleep 20; kubectl get pods -o wide
    - kubectl drain n2 --ignore-daemonsets
    - sleep 15; kubectl get pods
  ask: [why pod/db-0]
  names: [PersistentVolume's node affinity, kubectl drain n2]

# Configuration

# Symptom: The pod shows CreateContainerConfigError.
# Cause: Its ConfigMap was created in default, and the pod is in shop.
- name: a ConfigMap was created in the wrong namespace
  run:
    - kubectl create namespace shop
    - kubectl create configmap settings --from-literal=MODE=live
    - |
      kubectl apply -n shop -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers: [{ name: web, image: nginx, envFrom: [{ configMapRef: { name: settings } }] }]
      EOF
    - sleep 10; kubectl get pods -n shop
  ask: [why pod/web -n shop]
  names: [configmap/settings, shop, default]

# Symptom: After hardening, the pod is in CrashLoopBackOff.
# Cause: readOnlyRootFilesystem stops the program from writing /tmp/pid.
- name: a program writes to a read-only root file system
  run:
    - kubectl create deployment worker --image=busybox -- sh -c 'echo 1 > /tmp/pid && sleep 3600'
    - sleep 5
    - kubectl patch deployment worker -p '{"spec":{"template":{"spec":{"containers":[{"name":"busybox","securityContext":{"readOnlyRootFilesystem":true}}]}}}}'
    - sleep 40; kubectl get pods
  ask: [why deploy/worker]
  names: [securityContext]
  never: [.image, .command]
  halfway: [Read-only file system]

# Symptom: A mounted file keeps its old text after its ConfigMap was changed.
# Cause: A subPath mount is never updated.
- name: a file that is mounted with subPath stays old
  run:
    - kubectl create configmap site --from-literal=index.html=old
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
        - name: web
          image: nginx
          volumeMounts: [{ name: site, mountPath: /usr/share/nginx/html/index.html, subPath: index.html }]
        volumes: [{ name: site, configMap: { name: site } }]
      EOF
    - sleep 5; kubectl patch configmap site -p '{"data":{"index.html":"new"}}'
    - sleep 30; kubectl exec web -- cat /usr/share/nginx/html/index.html
  ask: [why pod/web]
  names: [configmap/site, subPath]

# Access control

# Symptom: A pod's request to the API server gets 403, although a Role and a RoleBinding exist.
# Cause: The pod has no serviceAccountName, so it runs as default and not as reader.
- name: a pod does not use the ServiceAccount that was made for it
  run:
    - kubectl create serviceaccount reader
    - kubectl create role reader --verb=get,list --resource=pods
    - kubectl create rolebinding reader --role=reader --serviceaccount=default:reader
    - kubectl run app --image=busybox -- sleep 3600
    - sleep 5
    - |
      kubectl exec app -- sh -c 'curl -sk -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes.default.svc/api/v1/namespaces/default/pods'
  ask: [why request]
  names: [serviceAccountName]
  halfway: ["No binding gives system:serviceaccount:default:default"]

# Symptom: A user is forbidden to list nodes, although she is bound to a ClusterRole that allows it.
# Cause: A RoleBinding grants nothing on cluster-scoped resources. She needs a ClusterRoleBinding.
- name: a RoleBinding is used for a cluster-scoped resource
  run:
    - kubectl create clusterrole node-reader --verb=get,list --resource=nodes
    - kubectl create rolebinding alice-nodes --clusterrole=node-reader --user=alice
    - sleep 2; kubectl get nodes --as=alice
  ask: [why request]
  names: [rolebinding/alice-nodes, ClusterRoleBinding]
  never: [list nodes only in the namespace]

# Nodes

# Symptom: A pod is gone after maintenance, and does not come back.
# Cause: The drain evicted it, and it has no controller.
- name: a drain removes a pod without a controller
  run:
    - kubectl run tool --image=nginx; sleep 5
    - node=$(kubectl get pod tool -o jsonpath='{.spec.nodeName}')
    - kubectl drain $node --force --ignore-daemonsets; kubectl uncordon $node
    - sleep 10; kubectl get pod tool
  ask: [why pod/tool]
  names: [kubectl drain, ownerReferences]
  halfway: [kubectl drain]

# Symptom: A pod has restarted, and its log shows no error.
# Cause: Its node was rebooted.
- name: a node's reboot restarts a pod
  run:
    - kubectl run web --image=nginx; sleep 5
    - ssh $(kubectl get pod web -o jsonpath='{.spec.nodeName}') reboot
    - sleep 40; kubectl get pods
  ask: [why pod/web]
  names: [reboot]
  never: [.image]
