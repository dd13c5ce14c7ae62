# Three servers with TLS, default-deny ACLs and a gossip key. They wait for the Secret `tribune-secrets`, which the README creates.
# The other files are rendered from the chart: npm run manifests -- --write
resources: [server.yaml, dns.yaml, tokens.yaml]
patches:
  # A Job cannot get another image, so this one goes when it is done. Argo CD does not miss a hook.
  - target: { kind: Job, name: tribune-tokens }
    patch: |
      - { op: add, path: /spec/ttlSecondsAfterFinished, value: 60 }
      - { op: add, path: /metadata/annotations, value: { argocd.argoproj.io/hook: Sync } }
