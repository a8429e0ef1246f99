# Everyday breakages of the free cluster. breakages.slow.test.ts plays each one on a new cluster.
#
#   run           The commands that break the cluster, and that show the symptom
#   ask           The questions. Each one must lead to the cause
#   names         Texts that the summary must contain in both languages, such as objects, fields and numbers
#   never         Texts that the summary must not contain, such as an innocent field
#   inconclusive  True if the answer must admit that it cannot tell, or that it has no record

- name: a Secret's key was renamed
  run:
    - kubectl create secret generic db --from-literal=password=x
    - kubectl create deployment web --image=nginx
    - kubectl set env deployment/web --from=secret/db
    - sleep 5
    - kubectl patch secret db -p '{"data":{"password":null,"pass":"eA=="}}'
    - kubectl rollout restart deployment/web; sleep 5
  ask: [why deploy/web]
  names: [secret/db, password, kubectl patch secret]

- name: a ServiceAccount was deleted
  run:
    - kubectl create serviceaccount app
    - kubectl create deployment web --image=nginx
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"serviceAccountName":"app"}}}}'
    - sleep 5; kubectl delete serviceaccount app
    - kubectl scale deployment web --replicas=2; sleep 3
  ask: [why deploy/web]
  names: [serviceaccount/app, kubectl delete serviceaccount app]

- name: a rollout is paused
  run:
    - kubectl create deployment web --image=guestbook:1.0; sleep 5
    - kubectl rollout pause deployment/web
    - kubectl set image deployment/web '*=guestbook:1.1'; sleep 3
  ask: [why deploy/web]
  names: [.spec.paused, kubectl rollout pause]

- name: a Deployment is scaled to zero
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - kubectl scale deployment web --replicas=0; sleep 5; curl web
  ask: [why request, why svc/web, why deploy/web]
  names: [.spec.replicas, --replicas=0]

- name: a memory limit of 128m
  run:
    - kubectl create deployment web --image=nginx
    - kubectl set resources deployment web --limits=memory=128m; sleep 15
  ask: [why deploy/web]
  names: [1Mi, resources.limits, memory=128m]

- name: "a client with dnsPolicy: Default"
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - kubectl run cli --image=busybox --overrides='{"spec":{"dnsPolicy":"Default"}}' -- sleep 9999
    - sleep 5; kubectl exec cli -- curl -m 3 web
  ask: [why request, why pod/cli]
  names: [.spec.dnsPolicy]

- name: a Service names a port that its pods lack
  run:
    - kubectl create deployment web --image=nginx --port=80
    - kubectl expose deployment web --port=80 --target-port=http; sleep 5; curl web
  ask: [why request, why svc/web]
  names: [http, ".spec.ports[0].targetPort"]

- name: a headless Service is called on its Service port
  run:
    - kubectl create deployment web --image=guestbook:1.0
    - kubectl expose deployment web --port=80 --target-port=8080 --cluster-ip=None
    - kubectl run cli --image=busybox -- sleep 9999
    - sleep 8; kubectl exec cli -- curl -m 3 web
  ask: [why request, why svc/web, sleep 70; why svc/web]
  names: [headless, "8080", .spec.clusterIP]

- name: a Service has the protocol UDP
  run:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80 --protocol=UDP; sleep 5; curl web
  ask: [why request, sleep 70; why svc/web]
  names: [UDP, TCP, ".spec.ports[0].protocol"]

- name: an Ingress has the wrong port
  run:
    - kubectl create deployment web --image=guestbook:1.0
    - kubectl expose deployment web --port=80 --target-port=8080
    - kubectl create ingress shop --rule='shop.example/*=web:8080'
    - sleep 20; curl shop.example
  ask: [why request, why ingress/shop, why svc/web]
  names: [ingress/shop, "8080", backend.service.port]

- name: a Deployment's program exits with 0
  run:
    - kubectl create deployment once --image=busybox -- sh -c 'echo all done'; sleep 20
  ask: [why deploy/once]
  names: [restartPolicy, Job, all done, kubectl create deployment once]

- name: a Service is in another namespace
  run:
    - for n in a b c d e; do kubectl create service clusterip $n --tcp=80; done
    - kubectl create namespace billing
    - kubectl -n billing create deployment api --image=guestbook:1.0
    - kubectl -n billing expose deployment api --port=8080
    - kubectl run cli --image=busybox -- sleep 9999
    - sleep 8; kubectl exec cli -- curl -m 3 api:8080
  ask: [why request api, why pod/cli, why svc/api -n billing]
  names: [api.billing]

- name: an init container waits for a missing name
  run:
    - |
      echo 'apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        initContainers:
        - { name: wait, image: busybox, command: [sh, -c, "until nslookup db; do sleep 2; done"] }
        containers: [{ name: app, image: nginx }]' | kubectl apply -f -
    - sleep 20
  ask: [why pod/app]
  names: [service/db, "initContainers[wait]"]

# The following are further faults of the same kinds.

- name: an init container never ends
  run:
    - kubectl run app --image=nginx --overrides='{"spec":{"initContainers":[{"name":"proxy","image":"nginx"}]}}'
    - sleep 10
  ask: [why pod/app]
  names: ["initContainers[proxy]"]
  inconclusive: true

- name: a typo in a Service's name, among many Services
  run:
    - for n in a b c d e f payments; do kubectl create service clusterip $n --tcp=80; done
    - curl paymnets
  ask: [why request]
  names: [service/paymnets, payments]

- name: a Service's name has the wrong domain
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - sleep 3; curl web.svc.cluster.local
  ask: [why request]
  names: [web.default.svc.cluster.local]

- name: an ExternalName Service points nowhere
  run:
    - kubectl run other --image=nginx
    - kubectl create service externalname db --external-name=db.prod.svc.cluster.local
    - curl db
  ask: [why request]
  names: [.spec.externalName]
  never: [headless]

- name: a headless Service's pods cannot start
  run:
    - kubectl create deployment db --image=guestbook:9
    - kubectl expose deployment db --port=8080 --cluster-ip=None; sleep 5; curl db:8080
  ask: [why request]
  names: [guestbook:9]
  never: [publishNotReadyAddresses]

- name: an object is looked for in the wrong namespace
  run:
    - kubectl create namespace shop; kubectl -n shop create configmap settings
    - kubectl get configmap settings
  ask: [why request]
  names: [shop]

- name: a Service's pods are in another namespace
  run:
    - kubectl create namespace shop; kubectl -n shop create deployment web --image=nginx
    - kubectl create service clusterip web --tcp=80; sleep 3
  ask: [why svc/web]
  names: [app=web, shop]

- name: a Service's pod has completed
  run:
    - kubectl run once --image=hello-world --restart=Never; kubectl expose pod once --port=80; sleep 5
  ask: [why svc/once]
  names: [pod/once]
  never: [.spec.selector]

- name: a Service also selects a pod that serves nothing
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - kubectl run debug --image=busybox --labels=app=web -- sleep 9999; sleep 5
  ask: [why svc/web]
  names: [pod/debug, .spec.selector]
  never: [targetPort]

- name: a command replaces the server
  run:
    - kubectl create deployment web --image=nginx -- sleep 9999
    - kubectl expose deployment web --port=80; sleep 5; curl web
  ask: [why request, why svc/web]
  names: ["containers[nginx].command"]
  never: [targetPort]

- name: a slow program has no readiness probe
  run:
    - kubectl create deployment web --image=guestbook:slow
    - kubectl expose deployment web --port=8080; sleep 10; curl web:8080
  ask: [why request]
  names: ["60", readinessProbe]

- name: a probe has the wrong port
  run:
    - kubectl create deployment web --image=guestbook:1.0
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"guestbook","readinessProbe":{"httpGet":{"port":80}}}]}}}}'
    - sleep 20
  ask: [why deploy/web]
  names: ["8080", readinessProbe]

- name: the wrong node port is called
  run:
    - kubectl create deployment web --image=nginx
    - kubectl create service nodeport web --tcp=80 --node-port=30080; sleep 5; curl n1:80
  ask: [why request]
  names: ["30080"]

- name: a node port with the Local policy is called on a node without pods
  run:
    - kubectl run web --image=nginx --labels=app=web --overrides='{"spec":{"nodeName":"n1"}}'
    - kubectl create service nodeport web --tcp=80 --node-port=30080
    - kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
    - sleep 5; curl n2:30080
  ask: [why request, why svc/web]
  names: [.spec.externalTrafficPolicy]

- name: a client has the IP address of a deleted pod
  run:
    - kubectl run web --image=nginx; sleep 5
    - ip=$(kubectl get pod web -o jsonpath='{.status.podIP}'); kubectl delete pod web; curl $ip
  ask: [why request]
  names: [kubectl delete pod web]

- name: a client calls localhost
  run:
    - kubectl run cli --image=busybox -- sleep 9999; sleep 5; kubectl exec cli -- curl localhost:8080
  ask: [why request]
  names: [localhost, pod/cli]

- name: an Ingress names a Service of another namespace
  run:
    - kubectl create namespace shop; kubectl -n shop create service clusterip web --tcp=80
    - kubectl create ingress site --rule='site.example/*=web:80'; sleep 20; curl site.example
  ask: [why request, why ingress/site]
  names: [shop, backend.service.name]

- name: an Ingress is called before it has an address
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - kubectl create ingress shop --rule='shop.example/*=web:80'; sleep 5; curl shop.example
  ask: [why request, why ingress/shop]
  names: [ingress/shop, "15"]

- name: an Ingress has an exact path
  run:
    - kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    - kubectl create ingress shop --rule=shop.example/=web:80; sleep 20; curl shop.example/cart
  ask: [why request, why ingress/shop]
  names: [shop.example/cart, Exact]

- name: a NetworkPolicy keeps the ingress controller out
  run:
    - kubectl create deployment web --image=web; kubectl expose deployment web --port=8000
    - kubectl create ingress shop --rule='shop.example/*=web:8000'
    - |
      echo 'apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: deny }
      spec: { podSelector: {} }' | kubectl apply -f -
    - sleep 20; curl shop.example
  ask: [why request, why ingress/shop]
  names: [networkpolicy/deny]

- name: a program crashes, because its database has no Service
  run:
    - kubectl create deployment db --image=postgres
    - kubectl create deployment app --image=busybox -- sh -c 'curl -s db:5432 || { echo no database; exit 1; }'
    - sleep 145
  ask: [why deploy/app]
  names: [no database, service/db, deployment/db]
  inconclusive: true

- name: a Job reached its deadline, because its pod could not start
  run:
    - |
      echo 'apiVersion: batch/v1
      kind: Job
      metadata: { name: load }
      spec:
        activeDeadlineSeconds: 10
        template:
          spec:
            restartPolicy: Never
            containers: [{ name: load, image: "guestbook:9" }]' | kubectl apply -f -
    - sleep 20
  ask: [why job/load]
  names: [guestbook:9]

- name: the log of a pod that cannot start is asked for
  run:
    - kubectl run web --image=guestbook:9; sleep 5; kubectl logs web
  ask: [why request]
  names: [guestbook:9]

- name: a ConfigMap was changed without a restart
  run:
    - kubectl create configmap settings --from-literal=MODE=old
    - kubectl create deployment web --image=nginx
    - kubectl set env deployment/web --from=configmap/settings; sleep 10
    - kubectl patch configmap settings -p '{"data":{"MODE":"new"}}'
  ask: [why deploy/web]
  names: [configmap/settings, kubectl patch configmap]

- name: a volume names a key that its ConfigMap lacks
  run:
    - kubectl create configmap settings --from-literal=app.conf=x
    - kubectl run web --image=nginx --overrides='{"spec":{"volumes":[{"name":"v","configMap":{"name":"settings","items":[{"key":"app.ini","path":"a"}]}}],"containers":[{"name":"web","image":"nginx","volumeMounts":[{"name":"v","mountPath":"/c"}]}]}}'
    - sleep 5
  ask: [why pod/web]
  names: [app.ini, app.conf]

- name: a pod's RoleBinding is in the wrong namespace
  run:
    - kubectl create namespace shop
    - kubectl -n shop create rolebinding view --clusterrole=view --serviceaccount=default:default
    - kubectl run cli --image=busybox -- sleep 9999; sleep 5
    - |
      kubectl exec cli -- sh -c 'curl -k -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" https://kubernetes/api/v1/namespaces/default/pods'
  ask: [why request]
  names: [rolebinding/view -n shop]

- name: a mistyped command is not simulated
  run:
    - kubectl run app --image=busybox -- slep 100; sleep 5
  ask: [why pod/app]
  names: [command is ignored]

- name: an autoscaler's pods cannot start
  run:
    - kubectl create deployment web --image=guestbook:9
    - kubectl set resources deployment web --requests=cpu=100m
    - kubectl autoscale deployment web --max=3 --cpu-percent=50; sleep 40
  ask: [why hpa/web]
  names: [guestbook:9]
  never: [.spec.metrics]

- name: a liveness probe fails, and the container has not been killed yet
  run:
    - kubectl create deployment app --image=busybox -- sleep 9999
    - kubectl patch deployment app -p '{"spec":{"template":{"spec":{"containers":[{"name":"busybox","livenessProbe":{"failureThreshold":9,"exec":{"command":["cat","/tmp/healthy"]}}}]}}}}'
    - sleep 25
  ask: [why deploy/app]
  names: [livenessProbe, "can't open"]

- name: a user may list pods, but not watch them
  run:
    - kubectl create role reader --verb=list --resource=pods
    - kubectl create rolebinding reader --role=reader --user=someone; sleep 1
    - kubectl get pods --watch --as=someone
  ask: [why request]
  names: [role/reader, watch pods]
  never: [list pods]

- name: an access review says no
  run:
    - kubectl auth can-i list pods --as=someone
  ask: [why request can-i]
  names: [--as]
  never: [system:basic-user]
  inconclusive: true

- name: an unused IP address is also a pod's argument
  run:
    - kubectl run cli --image=busybox --env=DB=10.128.1.77 -- sleep 9999; sleep 5
    - kubectl exec cli -- curl -m 1 10.128.1.77
  ask: [why request]
  names: [10.128.1.77]
  never: [It was that of]

- name: a key changes that no subPath mounts
  run:
    - kubectl create configmap site --from-literal=a=1 --from-literal=b=1
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: web }
      spec:
        containers:
        - { name: first, image: web, volumeMounts: [{ name: site, mountPath: /a, subPath: a }] }
        - { name: second, image: web, volumeMounts: [{ name: site, mountPath: /b, subPath: b }] }
        volumes: [{ name: site, configMap: { name: site } }]
      EOF
    - sleep 5; kubectl patch configmap site -p '{"data":{"b":"2"}}'
  ask: [why pod/web]
  names: [second, .data.b]
  never: [first]

- name: a program writes to a ConfigMap's volume
  run:
    - kubectl create configmap site
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: Pod
      metadata: { name: app }
      spec:
        containers:
        - name: app
          image: busybox
          command: [sh, -c, echo 1 > /site/pid]
          securityContext: { readOnlyRootFilesystem: true }
          volumeMounts: [{ name: site, mountPath: /site }]
        volumes: [{ name: site, configMap: { name: site } }]
      EOF
    - sleep 5
  ask: [why pod/app]
  names: [/site/pid, volumeMounts]
  never: [readOnlyRootFilesystem]

- name: a LimitRange, since deleted, has set a limit that is too low
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: { name: small }
      spec: { limits: [{ type: Container, default: { memory: 64Mi } }] }
      EOF
    - sleep 1; kubectl create deployment web --image=guestbook:heavy
    - kubectl run solo --image=guestbook:heavy; sleep 20; kubectl delete limitrange small
  ask: [why deploy/web, why pod/solo]
  names: [limitrange/small, 64Mi]

- name: a LimitRange has set another limit than the one that is too low
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: { name: small }
      spec: { limits: [{ type: Container, default: { cpu: 1 } }] }
      EOF
    - kubectl create deployment web --image=guestbook:heavy --replicas=0
    - kubectl set resources deployment web --limits=memory=64Mi
    - kubectl scale deployment web --replicas=1; sleep 20
  ask: [why deploy/web]
  names: [set resources]
  never: [limitrange]

- name: a LimitRange has set a request that fits no node
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: { name: small }
      spec: { limits: [{ type: Container, default: { cpu: 100 } }] }
      EOF
    - sleep 1; kubectl create deployment web --image=web; sleep 5
  ask: [why deploy/web]
  names: [limitrange/small]

- name: a LimitRange's default limit is below the request
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: { name: small }
      spec: { limits: [{ type: Container, default: { memory: 64Mi } }] }
      EOF
    - kubectl create deployment web --image=web --replicas=0
    - kubectl set resources deployment web --requests=memory=128Mi
    - kubectl scale deployment web --replicas=1; sleep 5
  ask: [why deploy/web]
  names: [limitrange/small, set resources]

- name: a LimitRange's default exceeds a quota
  run:
    - |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: LimitRange
      metadata: { name: roomy }
      spec: { limits: [{ type: Container, default: { cpu: 1, memory: 2Gi } }] }
      EOF
    - kubectl create quota team --hard=requests.memory=1Gi; sleep 2
    - kubectl create deployment web --image=web; sleep 5
  ask: [why deploy/web]
  names: [resourcequota/team, limitrange/roomy, defaultRequest.memory]
  never: [defaultRequest.cpu]

- name: a PriorityClass is missing
  run:
    - kubectl create deployment web --image=web --replicas=0
    - kubectl patch deployment web -p '{"spec":{"replicas":1,"template":{"spec":{"priorityClassName":"high"}}}}'
    - sleep 5
  ask: [why deploy/web]
  names: [high, .spec.template.spec.priorityClassName]

- name: a PriorityClass is the default
  run:
    - kubectl create priorityclass usual --value=5 --global-default; sleep 1
    - kubectl run web --image=web
  ask: [why pod/web .spec.priorityClassName]
  names: [priorityclass/usual, .globalDefault]

- name: nginx is behind the wrong target port
  run:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80 --target-port=8080; sleep 5; curl web
  ask: [why request, why service/web]
  names: [targetPort, "8080"]

- name: two containers of a pod need the same port
  run:
    - kubectl run web --image=nginx --overrides='{"spec":{"containers":[{"name":"first","image":"nginx"},{"name":"second","image":"httpd"}]}}'
    - sleep 20
  ask: [why pod/web]
  names: ["containers[second].image", " 80"]

- name: a name has a namespace that does not exist
  run:
    - kubectl create service clusterip web --tcp=80; curl web.shop
  ask: [why request]
  names: [web.default.svc]
  never: [internet]
