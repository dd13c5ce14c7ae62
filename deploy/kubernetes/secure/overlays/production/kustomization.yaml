# Three servers and an agent on each node, in a namespace of their own.
namespace: tribune
resources: [../../base, namespace.yaml]
components: [../../client-node-handover]
images:
  - name: tribune/agent
    newTag: 0.6.0
