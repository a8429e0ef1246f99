# Custom resources: CEL rules, subresources, field validation, apply and streaming lists.

- name: A rule that doesn't compile is refused
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "self.hot > 1"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: |-
          CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.hot \u003e 1","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:5: undefined field 'hot'
           | self.hot > 1
           | ....^
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "has(self.hot)"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: |-
          CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"has(self.hot)","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:4: undefined field 'hot'
           | has(self.hot)
           | ...^
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: self.heat}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.heat","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: cel expression must evaluate to a bool'
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "self.heat == 'low'"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: |-
          CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"self.heat == 'low'","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(int, string)'
           | self.heat == 'low'
           | ..........^
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "warm(self.heat)"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: |-
          CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"warm(self.heat)","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:5: undeclared reference to 'warm' (in container '')
           | warm(self.heat)
           | ....^
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "heat > 1"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: |-
          CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].rule: Invalid value: {"Rule":"heat \u003e 1","Message":"","MessageExpression":"","Reason":null,"FieldPath":"","OptionalOldSelf":null}: compilation failed: ERROR: <input>:1:1: undeclared reference to 'heat' (in container '')
           | heat > 1
           | ^
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "self.heat > 1", messageExpression: self.heat}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].messageExpression: Invalid value: {"Rule":"self.heat \u003e 1","Message":"","MessageExpression":"self.heat","Reason":null,"FieldPath":"","OptionalOldSelf":null}: messageExpression must evaluate to a string'
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "self.heat > 1", fieldPath: ".hot"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].fieldPath: Invalid value: ".hot": must be a valid path'
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}}, x-kubernetes-validations: [{rule: "self.heat > 1", optionalOldSelf: true}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].x-kubernetes-validations[0].optionalOldSelf: Invalid value: true: may not be set if oldSelf is not used in rule'
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {steps: {type: array, maxItems: 5, items: {type: integer, x-kubernetes-validations: [{rule: "self == oldSelf"}]}}}}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[steps].items.x-kubernetes-validations[0].rule: Invalid value: "self == oldSelf": oldSelf cannot be used on the uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec].properties[steps]'
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {description: "No type."}}}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'CustomResourceDefinition.apiextensions.k8s.io "ovens.$NS.example.com" is invalid: spec.validation.openAPIV3Schema.properties[spec].properties[heat].type: Required value: must not be empty for specified object fields'

- name: Rules report their message, field and reason
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {heat: {type: integer}, limit: {type: integer}, fuel: {type: string, maxLength: 40, enum: [gas, wood]}, racks: {type: integer, x-kubernetes-validations: [{rule: "self < 5", reason: FieldValueForbidden, messageExpression: "self > 9 ? 'far too many' : 'too many'"}]}, timers: {type: object, maxProperties: 5, additionalProperties: {type: integer, x-kubernetes-validations: [{rule: "self > 0"}]}}}, x-kubernetes-validations: [{rule: "self.heat <= self.limit", fieldPath: ".heat", message: "too hot"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 9, limit: 3}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.heat: Invalid value: "object": too hot'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 9}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec: Invalid value: "object": no such key: limit evaluating rule: too hot'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 1, limit: 3, racks: 10}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.racks: Forbidden: far too many'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 1, limit: 3, timers: {bread: 0}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.timers[bread]: Invalid value: "integer": failed rule: self > 0'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 9, limit: 3, fuel: coal}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: [spec.fuel: Unsupported value: "coal": supported values: "gas", "wood", <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]'

- name: Transition rules see the old value
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {model: {type: object, properties: {name: {type: string, maxLength: 40}, year: {type: integer}}, x-kubernetes-validations: [{rule: "self == oldSelf", message: "is immutable"}]}, trays: {type: array, maxItems: 5, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string, maxLength: 40}, uses: {type: integer, x-kubernetes-validations: [{rule: "self >= oldSelf"}]}}}}, heat: {type: integer, x-kubernetes-validations: [{rule: "oldSelf.hasValue() || self < 100", optionalOldSelf: true}]}}}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 200}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.heat: Invalid value: "integer": failed rule: oldSelf.hasValue() || self < 100'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 20, model: {name: a, year: 1}, trays: [{name: top, uses: 2}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        big
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big
      headers: {content-type: application/merge-patch+json}
      body: {spec: {heat: 200}}
      jsonpath: "{.spec.heat}"
      status: 200
      output: |
        200
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big
      headers: {content-type: application/merge-patch+json}
      body: {spec: {trays: [{name: new, uses: 0}, {name: top, uses: 1}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.trays[1].uses: Invalid value: "integer": failed rule: self >= oldSelf'
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big
      headers: {content-type: application/merge-patch+json}
      body: {spec: {model: {year: 2}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: spec.model: Invalid value: "object": is immutable'

- name: Rules use the functions of Kubernetes
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {name: {type: string, maxLength: 40}, power: {type: string, maxLength: 40}, manual: {type: string, maxLength: 40}, address: {type: string, maxLength: 40}, warm-up: {type: string, maxLength: 40, format: duration}, namespace: {type: string, maxLength: 40}, steps: {type: array, maxItems: 5, items: {type: integer}}, trays: {type: array, maxItems: 5, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string, maxLength: 40}, size: {type: integer}}}}}, x-kubernetes-validations: [{rule: "self.name.matches('^(?i)[[:alpha:]]+$')"}, {rule: "quantity(self.power).isLessThan(quantity('2k'))"}, {rule: "isURL(self.manual) && url(self.manual).getScheme() == 'https'"}, {rule: "cidr('192.168.0.0/16').containsIP(self.address)"}, {rule: "self.warm__dash__up < duration('10m')"}, {rule: "self.__namespace__.find('[0-9]+') == ''"}, {rule: "self.steps.isSorted() && self.steps.sum() < 10"}, {rule: "sets.contains(self.trays.map(t, t.name), ['top'])"}, {rule: "has(self.trays[0].size)"}, {rule: "self.trays.all(a, self.trays.exists_one(b, a.?size.orValue(0) == b.?size.orValue(0)))"}]}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {name: "big 1", power: "3k", manual: "ftp://a/b", address: "172.16.0.1", warm-up: "1h", namespace: a1, steps: [2, 1], trays: [{name: a}, {name: b}]}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: [spec: Invalid value: "object": failed rule: self.name.matches(''^(?i)[[:alpha:]]+$''), spec: Invalid value: "object": failed rule: quantity(self.power).isLessThan(quantity(''2k'')), spec: Invalid value: "object": failed rule: isURL(self.manual) && url(self.manual).getScheme() == ''https'', spec: Invalid value: "object": failed rule: cidr(''192.168.0.0/16'').containsIP(self.address), spec: Invalid value: "object": failed rule: self.warm__dash__up < duration(''10m''), spec: Invalid value: "object": failed rule: self.__namespace__.find(''[0-9]+'') == '''', spec: Invalid value: "object": failed rule: self.steps.isSorted() && self.steps.sum() < 10, spec: Invalid value: "object": failed rule: sets.contains(self.trays.map(t, t.name), [''top'']), spec: Invalid value: "object": failed rule: has(self.trays[0].size), spec: Invalid value: "object": failed rule: self.trays.all(a, self.trays.exists_one(b, a.?size.orValue(0) == b.?size.orValue(0)))]'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {name: Big, power: "1500", manual: "https://a/b", address: "192.168.0.1", warm-up: "90s", namespace: a, steps: [1, 2], trays: [{name: top, size: 1}, {name: b}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        big

- name: Rules read timestamps in UTC or at an offset, and only in RFC 3339
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: slots.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: slots, kind: Slot}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {at: {type: string, format: date-time}, day: {type: string, format: date}, text: {type: string, maxLength: 40}}, x-kubernetes-validations: [{rule: "self.at.getHours() == 22"}, {rule: "self.at.getHours('UTC') == 22"}, {rule: "self.at.getHours('') == 22"}, {rule: "self.at.getHours('+08:00') == 6"}, {rule: "self.at.getHours('-00:30') == 21"}, {rule: "self.at.getMinutes('05:45') == 0"}, {rule: "self.at.getFullYear('+08:00') == 2029"}, {rule: "self.at.getMonth('+08:00') == 0"}, {rule: "self.at.getDate('+08:00') == 1"}, {rule: "self.at.getDayOfMonth('-08:00') == 30"}, {rule: "self.at.getDayOfWeek('+08:00') == 1"}, {rule: "self.at.getDayOfYear() == 365"}, {rule: "self.at.getDayOfYear('+08:00') == 0"}, {rule: "self.at.getSeconds('+08:00') == 5"}, {rule: "self.at.getMilliseconds('+08:00') == 250"}, {rule: "self.day.getDayOfYear() == 181"}, {rule: "timestamp(self.text) == timestamp(1782864000)"}, {rule: "duration('90m').getHours() == 1"}]}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        slots.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/slots
      jsonpath: "{.kind}"
      until: "SlotList"
      status: 200
      output: |
        SlotList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/slots
      body: {apiVersion: $NS.example.com/v1, kind: Slot, metadata: {name: valid}, spec: {at: "2028-12-31T23:15:05.25+01:00", day: "2026-07-01", text: "2026-07-01T08:00:00.000000000+08:00"}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        valid
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/slots
      body: {apiVersion: $NS.example.com/v1, kind: Slot, metadata: {name: later}, spec: {at: "2028-12-31T23:15:05.25Z", day: "2026-07-01", text: "2026-07-01T00:00:00Z"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Slot.$NS.example.com "later" is invalid: [spec: Invalid value: "object": failed rule: self.at.getHours() == 22, spec: Invalid value: "object": failed rule: self.at.getHours(''UTC'') == 22, spec: Invalid value: "object": failed rule: self.at.getHours('''') == 22, spec: Invalid value: "object": failed rule: self.at.getHours(''+08:00'') == 6, spec: Invalid value: "object": failed rule: self.at.getHours(''-00:30'') == 21]'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/slots
      body: {apiVersion: $NS.example.com/v1, kind: Slot, metadata: {name: local}, spec: {at: "2028-12-31T23:15:05.25+01:00", day: "2026-07-01", text: "2026-07-01T00:00:00.000"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Slot.$NS.example.com "local" is invalid: spec: Invalid value: "object": type conversion error from ''string'' to ''google.protobuf.Timestamp'' evaluating rule: timestamp(self.text) == timestamp(1782864000)'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/slots
      body: {apiVersion: $NS.example.com/v1, kind: Slot, metadata: {name: http}, spec: {at: "2028-12-31T23:15:05.25+01:00", day: "2026-07-01", text: "Wed, 01 Jul 2026 00:00:00 GMT"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Slot.$NS.example.com "http" is invalid: spec: Invalid value: "object": type conversion error from ''string'' to ''google.protobuf.Timestamp'' evaluating rule: timestamp(self.text) == timestamp(1782864000)'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/slots
      body: {apiVersion: $NS.example.com/v1, kind: Slot, metadata: {name: no-day}, spec: {at: "2028-12-31T23:15:05.25+01:00", day: "2026-07-01", text: "2026-06-31T00:00:00Z"}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Slot.$NS.example.com "no-day" is invalid: spec: Invalid value: "object": type conversion error from ''string'' to ''google.protobuf.Timestamp'' evaluating rule: timestamp(self.text) == timestamp(1782864000)'
    - request: POST /apis/coordination.k8s.io/v1/namespaces/$NS/leases
      body: {metadata: {name: no-day}, spec: {renewTime: "2026-06-31T00:00:00.000000Z"}}
      status: 400
      output: |
        apiVersion: v1
        code: 400
        kind: Status
        message: 'Lease in version "v1" cannot be handled as a Lease: parsing time "<microtime>": day out of range'
        metadata: {}
        reason: BadRequest
        status: Failure

- name: The scale subresource follows the definition's paths
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}, scale: {specReplicasPath: ".spec.racks", statusReplicasPath: ".status.racks", labelSelectorPath: ".status.selector"}}, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {racks: {type: integer}}}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {racks: 1}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        big
    - kubectl: scale ovens.$NS.example.com big --replicas=3
      output: |
        oven.$NS.example.com/big scaled
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big/status
      headers: {content-type: application/merge-patch+json}
      body: {status: {racks: 2, selector: "oven=big"}}
      jsonpath: "{.spec} {.metadata.generation}"
      status: 200
      output: |
        {"racks":3} 2
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens/big/scale
      jsonpath: "{.spec} {.status}"
      status: 200
      output: |
        {"replicas":3} {"replicas":2,"selector":"oven=big"}
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big/scale
      headers: {content-type: application/merge-patch+json}
      body: {spec: {replicas: -1}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: .spec.racks: Invalid value: -1: should be a non-negative integer'

- name: A deprecated version gives a warning, and the highest version is preferred
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1beta1, served: true, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object}}}, {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1beta1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        Warning: $NS.example.com/v1beta1 Oven is deprecated; use $NS.example.com/v1 Oven
        OvenList
    - request: GET /apis
      jsonpath: "{.groups[?(@.name==\"$NS.example.com\")].preferredVersion.version}"
      until: "v1"
      status: 200
      output: |
        v1

- name: Deleting a definition deletes its objects first
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big, finalizers: [shop.example/cool-down]}, spec: {}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        big
    - request: DELETE /apis/apiextensions.k8s.io/v1/customresourcedefinitions/ovens.$NS.example.com
      jsonpath: "{.metadata.finalizers}"
      status: 200
      output: |
        ["customresourcecleanup.apiextensions.k8s.io"]
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens/big
      jsonpath: "{.metadata.deletionTimestamp}"
      until: "time"
      status: 200
      output: |
        <time>
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: small}, spec: {}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 403
      output: |
        message: 'ovens.$NS.example.com "small" is forbidden: create not allowed while custom resource definition is terminating'
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big
      headers: {content-type: application/merge-patch+json}
      body: {metadata: {finalizers: null}}
      jsonpath: "{.metadata.name}"
      status: 200
      output: |
        big
    - request: GET /apis/apiextensions.k8s.io/v1/customresourcedefinitions/ovens.$NS.example.com
      jsonpath: "{.metadata.name}"
      until: "not found"
      keep: "^message: .*(\\n  .*)*"
      status: 404
      output: |
        message: customresourcedefinitions.apiextensions.k8s.io "ovens.$NS.example.com" not found

- name: Custom resources are decoded, applied, selected and streamed
  steps:
    - request: POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions
      body: {metadata: {name: ovens.$NS.example.com}, spec: {group: $NS.example.com, scope: Namespaced, names: {plural: ovens, kind: Oven}, versions: [{name: v1, served: true, storage: true, selectableFields: [{jsonPath: ".spec.fuel"}], schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {fuel: {type: string, maxLength: 40}, tags: {type: array, maxItems: 5, x-kubernetes-list-type: set, items: {type: string, maxLength: 40}}, trays: {type: array, maxItems: 5, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string, maxLength: 40}}}}, door: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string, maxLength: 40}}}}, status: {type: object, properties: {racks: {type: integer}, selector: {type: string}}}}}}}]}}
      jsonpath: "{.metadata.name}"
      status: 201
      output: |
        ovens.$NS.example.com
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens
      jsonpath: "{.kind}"
      until: "OvenList"
      status: 200
      output: |
        OvenList
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens?fieldValidation=Strict
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big, label: a}, spec: {heat: 1}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 400
      output: |
        message: 'Oven in version "v1" cannot be handled as a Oven: strict decoding error: unknown field "metadata.label", unknown field "spec.heat"'
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens?dryRun=All
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {heat: 1}}
      jsonpath: "{.spec}"
      status: 201
      output: |
        Warning: unknown field "spec.heat"
        {}
    - request: POST /apis/$NS.example.com/v1/namespaces/$NS/ovens
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big, labels: {size: "very big"}}, spec: {}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*|^Warning.*"
      status: 422
      output: |
        message: 'Oven.$NS.example.com "big" is invalid: metadata.labels: Invalid value: "very big": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'', and must start and end with an alphanumeric character (e.g. ''MyValue'',   or ''my_value'',   or ''12345'', regex used for validation is ''(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?'')'
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big?fieldManager=one
      headers: {content-type: application/apply-patch+yaml}
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {fuel: gas, tags: [a], trays: [{name: top}], door: {color: red}}}
      jsonpath: "{.metadata.managedFields[?(@.manager==\"one\")].fieldsV1}"
      status: 201
      output: |
        {"f:spec":{"f:door":{},"f:fuel":{},"f:tags":{"v:\"a\"":{}},"f:trays":{"k:{\"name\":\"top\"}":{".":{},"f:name":{}}}}}
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big?fieldManager=two
      headers: {content-type: application/apply-patch+yaml}
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {tags: [b], trays: [{name: low}]}}
      jsonpath: "{.spec.tags} {.spec.trays}"
      status: 200
      output: |
        ["a","b"] [{"name":"top"},{"name":"low"}]
    - request: PATCH /apis/$NS.example.com/v1/namespaces/$NS/ovens/big?fieldManager=two
      headers: {content-type: application/apply-patch+yaml}
      body: {apiVersion: $NS.example.com/v1, kind: Oven, metadata: {name: big}, spec: {door: {window: round}}}
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 409
      output: |
        message: 'Apply failed with 1 conflict: conflict with "one": .spec.door'
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens?fieldSelector=spec.fuel%3Dgas
      jsonpath: "[{.items[*].metadata.name}]"
      status: 200
      output: |
        [big]
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens?fieldSelector=spec.fuel%3Dwood
      jsonpath: "[{.items[*].metadata.name}]"
      status: 200
      output: |
        []
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens?fieldSelector=spec.door%3Dred
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 400
      output: |
        message: 'field label not supported: spec.door'
    - request: GET /apis/$NS.example.com/v1/namespaces/$NS/ovens?watch=1&sendInitialEvents=true
      jsonpath: "{.metadata.name}"
      keep: "^message: .*(\\n  .*)*"
      status: 422
      output: |
        message: 'ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
