# An agent on each node, which hands its data to its next pod through a Secret.
# WARNING: every client pod can read and write the data of all nodes there. Use `client-node-handover` instead.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [client.yaml]
