# Confines the operator to its own namespace, with no permission outside it. Name the registry of its image first:
# docs/install.md
# Its permissions in the namespace are those of manifests/operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../operator
patches:
  - target: {kind: ClusterRole, name: time-operator$}
    options: {allowKindChange: true}
    patch: |
      - {op: replace, path: /kind, value: Role}
      - {op: add, path: /metadata/namespace, value: time-system}
  - target: {kind: ClusterRoleBinding, name: time-operator$}
    options: {allowKindChange: true}
    patch: |
      - {op: replace, path: /kind, value: RoleBinding}
      - {op: add, path: /metadata/namespace, value: time-system}
      - {op: replace, path: /roleRef/kind, value: Role}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: time-operator-cluster}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: time-operator-cluster}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: timenetworks-view}
  - patch: |
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: timenetworks-edit}
  - target: {kind: Deployment, name: time-operator}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env
        value: [{name: QUARKUS_OPERATOR_SDK_CONTROLLERS_TIMENETWORK_NAMESPACES, value: JOSDK_WATCH_CURRENT}]
