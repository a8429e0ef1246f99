title: { en: A scale-up that goes nowhere, zh: 扩容迟迟没有动静 }
summary:
  en: The API accepts every change, and the control plane has standbys, but no new pod starts.
  zh: API 接受了所有变更，控制平面也有备用实例，新的 Pod 却一个也没启动。
minutes: 12
difficulty: hard
cluster: { nodes: 1, addons: [standby] }

parameters:
  app: [checkout, tickets, gallery, booking]
  replicas: { from: 3, to: 5 }
setup:
  - kubectl create deployment ((app)) --image=((app)):1.8
  - sleep 2

why:
  ask:
    - sleep 20
    - why deployment/((app))
causes:
  - id: held-lease
    why:
      reaches: lease/((lease)) .spec.holderIdentity
    parameters:
      lease: [kube-scheduler, kube-controller-manager]
    setup:
      - kubectl patch lease ((lease)) -n kube-system -p '{"spec":{"holderIdentity":"upgrade-script","leaseDurationSeconds":86400}}'
      - sleep 16
      - kubectl scale deployment ((app)) --replicas=((replicas))
    solution:
      - kubectl get deployments,pods
      - kubectl get leases -n kube-system
      - kubectl get lease ((lease)) -n kube-system -o yaml
      - kubectl patch lease ((lease)) -n kube-system -p '{"spec":{"holderIdentity":""}}'
    wrongFixes:
      - name: restart the components
        run: [fault kill scheduler, fault kill controller-manager]
  - id: blocked-renewal
    why:
      reaches: validatingwebhookconfiguration/((webhook))
    parameters:
      webhook: [change-tracker, config-audit, drift-guard]
    manifests: |
      apiVersion: v1
      kind: Service
      metadata: { name: ((webhook)) }
      spec: { selector: { app: ((webhook)) }, ports: [{ port: 443 }] }
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata:
        name: ((webhook))
        annotations: { note: The trial has ended and its server was uninstalled. }
      webhooks:
      - name: ((webhook)).example.com
        clientConfig: { service: { namespace: default, name: ((webhook)) } }
        sideEffects: None
        timeoutSeconds: 2
        admissionReviewVersions: [v1]
        namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
        rules: [{ apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: [CREATE, UPDATE], scope: Namespaced }]
    setup:
      - sleep 20
      - kubectl scale deployment ((app)) --replicas=((replicas))
    solution:
      - kubectl get leases -n kube-system -o yaml | grep renewTime
      - journal controller-manager | tail -4
      - journal scheduler | tail -4
      - kubectl delete validatingwebhookconfiguration ((webhook))
settle: 2s

goals:
  - text:
      en: The Deployment `((app))` has ((replicas)) ready pods
      zh: Deployment `((app))` 有 ((replicas)) 个就绪的 Pod
    check: size(readyPods("app=((app))")) >= ((replicas))
  - text:
      en: The control plane will handle the next change too
      zh: 控制平面也能处理今后的变更
    check: >-
      ["kube-scheduler", "kube-controller-manager"].all(name,
      get("lease", "kube-system/" + name).spec.holderIdentity.matches("^(scheduler|controller-manager)")
      && get("lease", "kube-system/" + name).spec.renewTime != initial("lease", "kube-system/" + name).spec.renewTime)

review:
  edition: 3
  allow:
    - { harm: deleted, object: (validatingwebhookconfiguration|service)/.* }
    - { harm: policy, object: validatingwebhookconfiguration/.* }
  checks:
    - problem:
        en: The API server is still configured to call a webhook whose server has been uninstalled.
        zh: API server 仍配置着一个 webhook，而它的服务早已卸载。
      check: size(objects("validatingwebhookconfigurations")) == 0
  tomorrow:
    - text: { en: The schedulers and controller managers restart, zh: 调度器和控制器管理器全部重启 }
      run:
        - fault kill scheduler
        - fault kill scheduler-2
        - fault kill controller-manager
        - fault kill controller-manager-2
