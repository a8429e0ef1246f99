# Services, Endpoints, EndpointSlices, Ingresses and NetworkPolicies.

- name: Services get their defaults, addresses and node ports
  files:
    all.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: Service, metadata: {name: plain}, spec: {selector: {app: a}, ports: [{port: 80}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: sticky}, spec: {sessionAffinity: ClientIP, ipFamilyPolicy: PreferDualStack, externalIPs: [192.0.2.9], ports: [{port: 80, targetPort: http}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: node}, spec: {type: NodePort, ports: [{name: tcp, port: 53}, {name: udp, port: 53, protocol: UDP}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: balanced}, spec: {type: LoadBalancer, loadBalancerClass: example.com/lb, allocateLoadBalancerNodePorts: false, ports: [{port: 443}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: alias}, spec: {type: ExternalName, externalName: db.example.com}}
        - {apiVersion: v1, kind: Service, metadata: {name: headless}, spec: {clusterIP: None, selector: {app: a}, sessionAffinity: ClientIP}}
        - {apiVersion: v1, kind: Service, metadata: {name: manual}, spec: {clusterIP: None, externalName: db.example.com}}
  steps:
    - kubectl: create -f all.yaml
      output: |
        service/plain created
        service/sticky created
        service/node created
        service/balanced created
        service/alias created
        Warning: spec.SessionAffinity is ignored for headless services
        service/headless created
        Warning: spec.externalName is ignored when spec.type is not "ExternalName"
        service/manual created
    - kubectl: get services -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.generation} {.spec} {.status}{"\n"}{end}'
      output: |
        alias   {"externalName":"db.example.com","sessionAffinity":"None","type":"ExternalName"} {"loadBalancer":{}}
        balanced   {"allocateLoadBalancerNodePorts":false,"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"externalTrafficPolicy":"Cluster","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","loadBalancerClass":"example.com/lb","ports":[{"port":443,"protocol":"TCP","targetPort":443}],"sessionAffinity":"None","type":"LoadBalancer"} {"loadBalancer":{}}
        headless   {"clusterIP":"None","clusterIPs":["None"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","selector":{"app":"a"},"sessionAffinity":"ClientIP","sessionAffinityConfig":{"clientIP":{"timeoutSeconds":10800}},"type":"ClusterIP"} {"loadBalancer":{}}
        manual   {"clusterIP":"None","clusterIPs":["None"],"externalName":"db.example.com","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4","IPv6"],"ipFamilyPolicy":"RequireDualStack","sessionAffinity":"None","type":"ClusterIP"} {"loadBalancer":{}}
        node   {"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"externalTrafficPolicy":"Cluster","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"name":"tcp","nodePort":<node-port>,"port":53,"protocol":"TCP","targetPort":53},{"name":"udp","nodePort":<node-port>,"port":53,"protocol":"UDP","targetPort":53}],"sessionAffinity":"None","type":"NodePort"} {"loadBalancer":{}}
        plain   {"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"port":80,"protocol":"TCP","targetPort":80}],"selector":{"app":"a"},"sessionAffinity":"None","type":"ClusterIP"} {"loadBalancer":{}}
        sticky   {"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"externalIPs":["192.0.2.9"],"externalTrafficPolicy":"Cluster","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"PreferDualStack","ports":[{"port":80,"protocol":"TCP","targetPort":"http"}],"sessionAffinity":"ClientIP","sessionAffinityConfig":{"clientIP":{"timeoutSeconds":10800}},"type":"ClusterIP"} {"loadBalancer":{}}
    - kubectl: get services -o wide
      output: |
        NAME   TYPE   CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE   SELECTOR
        alias   ExternalName   <none>   db.example.com   <none>   <age>   <none>
        balanced   LoadBalancer   <cluster-ip>   <pending>   443/TCP   <age>   <none>
        headless   ClusterIP   None   <none>   <none>   <age>   app=a
        manual   ClusterIP   None   <none>   <none>   <age>   <none>
        node   NodePort   <cluster-ip>   <none>   53:<node-port>/TCP,53:<node-port>/UDP   <age>   <none>
        plain   ClusterIP   <cluster-ip>   <none>   80/TCP   <age>   app=a
        sticky   ClusterIP   <cluster-ip>   192.0.2.9   80/TCP   <age>   <none>
    - kubectl: get services --field-selector spec.type=ClusterIP,spec.clusterIP=None -o name
      output: |
        service/headless
        service/manual
    - kubectl: get service kubernetes -n default
      output: |
        NAME   TYPE   CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE
        kubernetes   ClusterIP   <cluster-ip>   <none>   443/TCP   <age>

- name: Invalid Services are refused
  files:
    bad.yaml: |
      ---
      {apiVersion: v1, kind: Service, metadata: {name: no-ports}, spec: {selector: {app: a}}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: no-spec}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: 9lives}, spec: {ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: unnamed}, spec: {ports: [{port: 80}, {port: 81}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: twice}, spec: {ports: [{name: a, port: 80}, {name: a, port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: ports}, spec: {ports: [{name: A_b, port: 70000, protocol: tcp, appProtocol: "a b"}, {name: b, port: 1, targetPort: "8080"}, {name: c}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: selector}, spec: {selector: {app: "a b"}, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: type}, spec: {type: Nodeport, sessionAffinity: Cookie, internalTrafficPolicy: Near, trafficDistribution: Far, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: timeout}, spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 90000}}, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: range}, spec: {type: NodePort, ports: [{port: 80, nodePort: 8080}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: same-node-port}, spec: {type: NodePort, ports: [{name: a, port: 80, nodePort: 30041}, {name: b, port: 81, nodePort: 30041}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: misplaced}, spec: {externalTrafficPolicy: Local, healthCheckNodePort: 30042, loadBalancerClass: a/b, loadBalancerSourceRanges: [nowhere], allocateLoadBalancerNodePorts: true, ports: [{port: 80, nodePort: 30043}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: headless-node}, spec: {type: NodePort, clusterIP: None, externalTrafficPolicy: Near, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: outside}, spec: {clusterIP: 192.0.2.1, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: lower-case}, spec: {clusterIP: none, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: only-list}, spec: {clusterIPs: [192.0.2.1], ipFamilies: [IPv5], ipFamilyPolicy: Both, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: six}, spec: {ipFamilies: [IPv6], ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: dual}, spec: {ipFamilyPolicy: RequireDualStack, ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: both}, spec: {ipFamilies: [IPv4, IPv6], ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: external}, spec: {externalIPs: [127.0.0.1, 169.254.0.9, 0.0.0.0, host], ports: [{port: 80}]}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: no-alias}, spec: {type: ExternalName, clusterIP: None}}
      ---
      {apiVersion: v1, kind: Service, metadata: {name: url}, spec: {type: ExternalName, externalName: "https://db"}}
  steps:
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": Service "no-ports" is invalid: spec.ports: Required value
        Error from server (Invalid): error when creating "bad.yaml": Service "no-spec" is invalid: spec.ports: Required value
        Error from server (Invalid): error when creating "bad.yaml": Service "9lives" is invalid: metadata.name: Invalid value: "9lives": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',   or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')
        Error from server (Invalid): error when creating "bad.yaml": Service "unnamed" is invalid: [spec.ports[0].name: Required value, spec.ports[1].name: Required value]
        Error from server (Invalid): error when creating "bad.yaml": Service "twice" is invalid: [spec.ports[1].name: Duplicate value: "a", spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}]
        Error from server (Invalid): error when creating "bad.yaml": Service "ports" is invalid: [spec.ports[0].name: Invalid value: "A_b": a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',   or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?'), spec.ports[0].port: Invalid value: 70000: must be between 1 and 65535, inclusive, spec.ports[0].protocol: Unsupported value: "tcp": supported values: "SCTP", "TCP", "UDP", spec.ports[0].targetPort: Invalid value: 70000: must be between 1 and 65535, inclusive, spec.ports[0].appProtocol: Invalid value: "a b": name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',   or 'my.name',   or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'), spec.ports[1].targetPort: Invalid value: "8080": must contain at least one letter (a-z), spec.ports[2].port: Invalid value: 0: must be between 1 and 65535, inclusive, spec.ports[2].targetPort: Invalid value: 0: must be between 1 and 65535, inclusive]
        Error from server (Invalid): error when creating "bad.yaml": Service "selector" is invalid: spec.selector: Invalid value: "a b": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',   or 'my_value',   or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')
        Error from server (Invalid): error when creating "bad.yaml": Service "type" is invalid: [spec.sessionAffinity: Unsupported value: "Cookie": supported values: "ClientIP", "None", spec.type: Unsupported value: "Nodeport": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort", spec.internalTrafficPolicy: Unsupported value: "Near": supported values: "Cluster", "Local", spec.trafficDistribution: Unsupported value: "Far": supported values: "PreferClose", "PreferSameZone", "PreferSameNode"]
        Error from server (Invalid): error when creating "bad.yaml": Service "timeout" is invalid: spec.sessionAffinityConfig.clientIP.timeoutSeconds: Invalid value: 90000: must be greater than 0 and less than 86400
        Error from server (Invalid): error when creating "bad.yaml": Service "range" is invalid: spec.ports[0].nodePort: Invalid value: 8080: provided port is not in the valid range. The range of valid ports is 30000-32767
        Error from server (Invalid): error when creating "bad.yaml": Service "same-node-port" is invalid: spec.ports[1].nodePort: Invalid value: 30041: provided port is already allocated
        Error from server (Invalid): error when creating "bad.yaml": Service "misplaced" is invalid: [spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP', spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer', spec.LoadBalancerSourceRanges[0]: Invalid value: "nowhere": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64), spec.allocateLoadBalancerNodePorts: Forbidden: may only be used when `type` is 'LoadBalancer', spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer', spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services, spec.healthCheckNodePort: Invalid value: 30042: may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local']
        Error from server (Invalid): error when creating "bad.yaml": Service "headless-node" is invalid: [spec.clusterIPs[0]: Invalid value: "None": may not be set to 'None' for NodePort services, spec.externalTrafficPolicy: Unsupported value: "Near": supported values: "Cluster", "Local"]
        Error from server (Invalid): error when creating "bad.yaml": Service "outside" is invalid: spec.clusterIPs: Invalid value: ["192.0.2.1"]: failed to allocate IP 192.0.2.1: the provided network does not match the current range
        Error from server (Invalid): error when creating "bad.yaml": Service "lower-case" is invalid: spec.clusterIPs[0]: Invalid value: "none": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)
        Error from server (Invalid): error when creating "bad.yaml": Service "only-list" is invalid: [spec.clusterIPs: Invalid value: ["192.0.2.1"]: must be empty when `clusterIP` is not specified, spec.ipFamilies[0]: Unsupported value: "IPv5": supported values: "IPv4", "IPv6", spec.ipFamilyPolicy: Unsupported value: "Both": supported values: "PreferDualStack", "RequireDualStack", "SingleStack"]
        Error from server (Invalid): error when creating "bad.yaml": Service "six" is invalid: spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster
        Error from server (Invalid): error when creating "bad.yaml": Service "dual" is invalid: spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services
        Error from server (Invalid): error when creating "bad.yaml": Service "both" is invalid: spec.ipFamilyPolicy: Invalid value: "SingleStack": must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified
        Error from server (Invalid): error when creating "bad.yaml": Service "external" is invalid: [spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128), spec.externalIPs[1]: Invalid value: "169.254.0.9": may not be in the link-local range (169.254.0.0/16, fe80::/10), spec.externalIPs[2]: Invalid value: "0.0.0.0": may not be unspecified (0.0.0.0), spec.externalIPs[3]: Invalid value: "host": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)]
        Error from server (Invalid): error when creating "bad.yaml": Service "no-alias" is invalid: [spec.clusterIPs: Forbidden: may not be set for ExternalName services, spec.externalName: Required value]
        Error from server (Invalid): error when creating "bad.yaml": Service "url" is invalid: spec.externalName: Invalid value: "https://db": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')

- name: A Service keeps what was allocated, and drops it when its type changes
  files:
    shop.yaml: |
      {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30044}]}}
    again.yaml: |
      {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {type: NodePort, ports: [{port: 81}]}}
    rival.yaml: |
      {apiVersion: v1, kind: Service, metadata: {name: rival}, spec: {type: NodePort, ports: [{port: 80, nodePort: 30044}]}}
  steps:
    - kubectl: create -f shop.yaml
      output: |
        service/shop created
    - kubectl: replace -f again.yaml
      output: |
        service/shop replaced
    - kubectl: create -f rival.yaml
      fails: true
      output: |
        The Service "rival" is invalid: spec.ports[0].nodePort: Invalid value: 30044: provided port is already allocated
    - kubectl: "patch service shop -p '{\"spec\":{\"clusterIP\":\"10.96.0.77\"}}'"
      fails: true
      output: |
        The Service "shop" is invalid: spec.clusterIPs[0]: Invalid value: ["<cluster-ip>"]: may not change once set
    - kubectl: "patch service shop -p '{\"spec\":{\"clusterIP\":\"None\",\"type\":\"ClusterIP\"}}'"
      fails: true
      output: |
        The Service "shop" is invalid: spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set
    - kubectl: "patch service shop -p '{\"spec\":{\"type\":\"ClusterIP\"}}' -o jsonpath={.spec}"
      output: |
        {"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"port":81,"protocol":"TCP","targetPort":81}],"sessionAffinity":"None","type":"ClusterIP"}
    - kubectl: create -f rival.yaml
      output: |
        service/rival created
    - kubectl: "patch service shop -p '{\"spec\":{\"type\":\"ExternalName\",\"externalName\":\"a.example\"}}' -o jsonpath={.spec}"
      output: |
        {"externalName":"a.example","ports":[{"port":81,"protocol":"TCP","targetPort":81}],"sessionAffinity":"None","type":"ExternalName"}
    - kubectl: "patch service shop -p '{\"spec\":{\"type\":\"LoadBalancer\",\"externalName\":null,\"loadBalancerClass\":\"a/b\"}}' -o jsonpath={.spec}"
      output: |
        {"allocateLoadBalancerNodePorts":true,"clusterIP":"<cluster-ip>","clusterIPs":["<cluster-ip>"],"externalTrafficPolicy":"Cluster","internalTrafficPolicy":"Cluster","ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","loadBalancerClass":"a/b","ports":[{"nodePort":<node-port>,"port":81,"protocol":"TCP","targetPort":81}],"sessionAffinity":"None","type":"LoadBalancer"}
    - kubectl: "patch service shop -p '{\"spec\":{\"loadBalancerClass\":\"a/c\"}}'"
      fails: true
      output: |
        The Service "shop" is invalid: spec.loadBalancerClass: Invalid value: "a/c": may not change once set
    - kubectl: delete service rival
      output: |
        service "rival" deleted from $NS namespace

- name: A Service without pods gets Endpoints and an empty slice
  steps:
    - kubectl: create service clusterip idle --tcp 80:8080
      output: |
        service/idle created
    - kubectl: get endpoints idle -o 'jsonpath={.metadata.labels} {.subsets}'
      until: managed-by
      output: |
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        {"app":"idle","endpoints.kubernetes.io/managed-by":"endpoint-controller"}
    - kubectl: get endpoints
      output: |
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        NAME   ENDPOINTS   AGE
        idle   <none>   <age>
    - kubectl: get endpointslices
      until: IPv4
      output: |
        NAME   ADDRESSTYPE   PORTS   ENDPOINTS   AGE
        idle-<random>   IPv4   <unset>   <unset>   <age>
    - kubectl: get endpointslices -o 'jsonpath={.items[0].metadata.labels} {.items[0].metadata.ownerReferences[0].kind}'
      output: |
        {"app":"idle","endpointslice.kubernetes.io/managed-by":"endpointslice-controller.k8s.io","kubernetes.io/service-name":"idle"} Service
    - kubectl: delete service idle
      output: |
        service "idle" deleted from $NS namespace
    - kubectl: get endpoints,endpointslices
      until: No resources
      output: |
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        No resources found in $NS namespace.

- name: Hand-made Endpoints are mirrored, and hand-made slices are kept
  files:
    all.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
        - {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: own, labels: {kubernetes.io/service-name: db}}, addressType: IPv4, ports: [{port: 5432}], endpoints: [{addresses: [192.0.2.9]}]}
        - {apiVersion: v1, kind: Endpoints, metadata: {name: db}, subsets: [{addresses: [{ip: 192.0.2.1}, {ip: 192.0.2.2}, {ip: 192.0.2.3}, {ip: 192.0.2.4}], ports: [{port: 5432}]}]}
    bad.yaml: |
      ---
      {apiVersion: v1, kind: Endpoints, metadata: {name: bad}, subsets: [{ports: [{port: 0}]}, {addresses: [{ip: db}, {ip: 127.0.0.1}], ports: [{port: 1}, {port: 2}]}]}
      ---
      {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: bad}, addressType: IPv4, ports: [{port: 1}, {port: 2, protocol: tcp}], endpoints: [{addresses: []}, {addresses: ["2001:db8::1", db, 127.0.0.1]}]}
      ---
      {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: type}, addressType: IP, endpoints: []}
  steps:
    - kubectl: create -f all.yaml
      output: |
        service/db created
        endpointslice.discovery.k8s.io/own created
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        endpoints/db created
    - kubectl: get endpoints
      output: |
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        NAME   ENDPOINTS   AGE
        db   192.0.2.1:5432,192.0.2.2:5432,192.0.2.3:5432 + 1 more...   <age>
    - kubectl: get endpointslices -l endpointslice.kubernetes.io/managed-by=endpointslicemirroring-controller.k8s.io -o 'jsonpath={.items[*].ports} {.items[*].metadata.ownerReferences[0].kind}'
      until: Endpoints
      output: |
        [{"name":"","port":5432,"protocol":"TCP"}] Endpoints
    - kubectl: get endpointslice own
      output: |
        NAME   ADDRESSTYPE   PORTS   ENDPOINTS   AGE
        own   IPv4   5432   192.0.2.9   <age>
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice
        Error from server (Invalid): error when creating "bad.yaml": Endpoints "bad" is invalid: [subsets[0]: Required value: must specify `addresses` or `notReadyAddresses`, subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive, subsets[1].addresses[0].ip: Invalid value: "db": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff), subsets[1].addresses[0].ip: Invalid value: "db": must be a valid IP address, subsets[1].addresses[1].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128), subsets[1].ports[0].name: Required value, subsets[1].ports[1].name: Required value]
        Error from server (Invalid): error when creating "bad.yaml": EndpointSlice.discovery.k8s.io "bad" is invalid: [ports[1].name: Duplicate value: "", ports[1].protocol: Unsupported value: "tcp": supported values: "SCTP", "TCP", "UDP", endpoints[0].addresses: Required value: must contain at least 1 address, endpoints[1].addresses: Invalid value: "2001:db8::1": must be an IPv4 address, endpoints[1].addresses[1]: Invalid value: "db": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff), endpoints[1].addresses[2]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)]
        Error from server (Invalid): error when creating "bad.yaml": EndpointSlice.discovery.k8s.io "type" is invalid: addressType: Unsupported value: "IP": supported values: "FQDN", "IPv4", "IPv6"

- name: Ingresses are stored, printed and validated
  files:
    good.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: $NS}, spec: {controller: example.com/edge, parameters: {apiGroup: example.com, kind: Edge, name: main}}}
        - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: fallback, annotations: {kubernetes.io/ingress.class: old}}, spec: {defaultBackend: {service: {name: a, port: {name: http}}}}}
        - {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hosts}, spec: {ingressClassName: edge, tls: [{secretName: cert}], rules: [{host: a.test}, {host: "*.b.test"}, {host: c.test}, {host: d.test}]}}
    bad.yaml: |
      ---
      {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: empty}, spec: {}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: hosts}, spec: {tls: [{hosts: [A], secretName: A}], rules: [{host: 192.0.2.1}, {host: "a.*.test"}, {host: a.test, http: {paths: []}}]}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: classes, annotations: {kubernetes.io/ingress.class: a}}, spec: {ingressClassName: b, defaultBackend: {resource: {kind: "", name: ""}}}}
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: paths}
      spec:
        rules:
          - http:
              paths:
                - {path: /, backend: {}}
                - {path: api, pathType: Prefix, backend: {}}
                - {path: /a//b/.., pathType: Exact, backend: {service: {name: a}}}
                - {path: /, pathType: prefix, backend: {service: {name: 1a, port: {name: http, number: 80}}}}
                - {pathType: ImplementationSpecific, backend: {service: {name: "", port: {number: 70000}}}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: bad}, spec: {controller: edge, parameters: {kind: A, name: a, scope: Namespace}}}
      ---
      {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: worse}, spec: {parameters: {kind: A, name: a, namespace: a}}}
  steps:
    - kubectl: create -f good.yaml
      output: |
        ingressclass.networking.k8s.io/$NS created
        Warning: annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead
        ingress.networking.k8s.io/fallback created
        ingress.networking.k8s.io/hosts created
    - kubectl: get ingress
      keep: ^\S+ +\S+ +\S+( \+ \S+ \S+)?|80(, 443)?
      output: |
        NAME   CLASS   HOSTS
        fallback   <none>   *
        80
        hosts   edge   a.test,*.b.test,c.test + 1 more...
        80, 443
    - kubectl: get ingressclass $NS
      output: |
        NAME   CONTROLLER   PARAMETERS   AGE
        $NS   example.com/edge   Edge.example.com/main   <age>
    - kubectl: "patch ingressclass $NS -p '{\"spec\":{\"controller\":\"example.com/other\"}}'"
      fails: true
      output: |
        The IngressClass "$NS" is invalid: spec.controller: Invalid value: "example.com/other": field is immutable
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        Error from server (Invalid): error when creating "bad.yaml": Ingress.networking.k8s.io "empty" is invalid: spec: Invalid value: null: either `defaultBackend` or `rules` must be specified
        Error from server (Invalid): error when creating "bad.yaml": Ingress.networking.k8s.io "hosts" is invalid: [spec.rules[0].host: Invalid value: "192.0.2.1": must be a DNS name, not an IP address, spec.rules[1].host: Invalid value: "a.*.test": a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'), spec.rules[2].http.paths: Required value, spec.tls[0].hosts[0]: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'), spec.tls[0].secretName: Invalid value: "A": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')]
        Error from server (Invalid): error when creating "bad.yaml": Ingress.networking.k8s.io "classes" is invalid: [spec.defaultBackend.resource.kind: Required value, spec.defaultBackend.resource.name: Required value, annotations.kubernetes.io/ingress.class: Invalid value: "a": must match `ingressClassName` when both are specified]
        Error from server (Invalid): error when creating "bad.yaml": Ingress.networking.k8s.io "paths" is invalid: [spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified, spec.rules[0].http.paths[1].path: Invalid value: "api": must be an absolute path, spec.rules[0].http.paths[1].backend: Invalid value: "": resource or service backend is required, spec.rules[0].http.paths[2].path: Invalid value: "/a//b/..": must not contain '//', spec.rules[0].http.paths[2].path: Invalid value: "/a//b/..": cannot end with '/..', spec.rules[0].http.paths[2].backend: Required value: port name or number is required, spec.rules[0].http.paths[3].pathType: Unsupported value: "prefix": supported values: "Exact", "ImplementationSpecific", "Prefix", spec.rules[0].http.paths[3].backend.service.name: Invalid value: "1a": a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',   or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?'), spec.rules[0].http.paths[3].backend: Invalid value: "": cannot set both port name & port number, spec.rules[0].http.paths[4].backend.service.name: Required value, spec.rules[0].http.paths[4].backend.service.port.number: Invalid value: 70000: must be between 1 and 65535, inclusive]
        Error from server (Invalid): error when creating "bad.yaml": IngressClass.networking.k8s.io "bad" is invalid: [spec.controller: Invalid value: "edge": must be a domain-prefixed path (such as "acme.io/foo"), spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace']
        Error from server (Invalid): error when creating "bad.yaml": IngressClass.networking.k8s.io "worse" is invalid: [spec.controller: Required value, spec.parameters.namespace: Forbidden: `parameters.scope` is set to 'Cluster']

- name: NetworkPolicies get defaults and are validated
  files:
    good.yaml: |
      apiVersion: v1
      kind: List
      items:
        - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
        - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: out}, spec: {podSelector: {matchLabels: {app: a}}, egress: [{ports: [{port: 53}], to: [{namespaceSelector: {}}]}]}}
    bad.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: bad}
      spec:
        policyTypes: [ingress]
        ingress:
          - ports: [{port: 0, protocol: ICMP}, {port: 90, endPort: 80}, {port: http, endPort: 80}, {endPort: 80}]
            from: [{}, {podSelector: {}, ipBlock: {cidr: 192.0.2.0/24}}, {ipBlock: {cidr: 192.0.2.0/24, except: [192.0.0.0/16, x]}}]
        egress:
          - to: [{ipBlock: {cidr: 192.0.2.0/33}}, {ipBlock: {cidr: ""}}]
  steps:
    - kubectl: create -f good.yaml -o 'jsonpath={.metadata.generation} {.spec}{"\n"}'
      output: |
        1 {"podSelector":{},"policyTypes":["Ingress"]}
        1 {"egress":[{"ports":[{"port":53,"protocol":"TCP"}],"to":[{"namespaceSelector":{}}]}],"podSelector":{"matchLabels":{"app":"a"}},"policyTypes":["Ingress","Egress"]}
    - kubectl: get netpol
      output: |
        NAME   POD-SELECTOR   AGE
        deny   <none>   <age>
        out   app=a   <age>
    - kubectl: create -f bad.yaml
      fails: true
      output: |
        The NetworkPolicy "bad" is invalid:
        * spec.ingress[0].ports[0].protocol: Unsupported value: "ICMP": supported values: "TCP", "UDP", "SCTP"
        * spec.ingress[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive
        * spec.ingress[0].ports[1].endPort: Invalid value: 90: must be greater than or equal to `port`
        * spec.ingress[0].ports[2].endPort: Invalid value: 80: may not be specified when `port` is non-numeric
        * spec.ingress[0].ports[3].endPort: Invalid value: 80: may not be specified when `port` is not specified
        * spec.ingress[0].from[0]: Required value: must specify a peer
        * spec.ingress[0].from[1]: Forbidden: may not specify both ipBlock and another peer
        * spec.ingress[0].from[2].ipBlock.except[0]: Invalid value: "192.0.0.0/16": must be a strict subset of `cidr`
        * spec.ingress[0].from[2].ipBlock.except[1]: Invalid value: "x": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
        * spec.egress[0].to[0].ipBlock.cidr: Invalid value: "192.0.2.0/33": must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)
        * spec.egress[0].to[1].ipBlock.cidr: Required value
        * spec.policyTypes[0]: Unsupported value: "ingress": supported values: "Ingress", "Egress"
