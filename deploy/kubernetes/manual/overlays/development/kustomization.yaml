# One server with little memory, for kind or minikube.
resources: [../../base]
patches:
  - target: { kind: StatefulSet, name: tribune-server }
    patch: |
      - { op: replace, path: /spec/replicas, value: 1 }
      - { op: replace, path: /spec/template/spec/containers/0/args, value: [agent, -bind=$(POD_IP), -bootstrap-expect=1] }
      - { op: replace, path: /spec/template/spec/containers/0/resources, value: { requests: { memory: 192Mi } } }
      - { op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 1Gi }
