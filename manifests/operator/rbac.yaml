# The operator's permissions. A test asserts these verbs, and the integration tests run with no others.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: time-operator
  namespace: time-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: time-operator
rules:
  # patch is used only to apply a console's requests, such as pause, promote and roll back.
  - apiGroups: [time-coin.io]
    resources: [timenetworks]
    verbs: [get, list, watch, patch]
  - apiGroups: [time-coin.io]
    resources: [timenetworks/status]
    verbs: [patch]
  # Needed to set blockOwnerDeletion where OwnerReferencesPermissionEnforcement is enabled.
  - apiGroups: [time-coin.io]
    resources: [timenetworks/finalizers]
    verbs: [update]
  # One StatefulSet per masternode; delete removes it after scaling down.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  # Revisions are immutable, and are deleted when nothing refers to them. patch adopts those of a restored network.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Keys and tokens, which the operator never deletes. patch sets their owner reference (storage.reclaim), and records
  # how a masternode joined or left.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch]
  # patch expands volumes and applies storage.reclaim. create is for volumes that are restored before their Pods start.
  # delete is for a scale-down under reclaim: Delete; OpenShift also requires it to change a claim's owner.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  # The StatefulSets use OnDelete: the operator deletes a Pod when the quorum can tolerate its restart. patch applies
  # spec.inheritedMetadata, makes the kubelet mount new endorsements at once, and stops the Pod of a Job
  # that an injected sidecar keeps running.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # Jobs run the preflight of a rollout, rollout.gates.job, repairs and restores.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, delete]
  # spec.backup. rollout.gates.job needs only get.
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, create, patch, delete]
  # spec.console. Remove these three rules if no network runs a console.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, create, patch]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, create, patch]
  # A Lease per network ensures that only one process at a time spends its coins.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
  # list is needed because only the events of a StatefulSet or Job say why it cannot create its Pod.
  - apiGroups: [""]
    resources: [events]
    verbs: [list, create]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors]
    verbs: [get, create, patch, delete]
---
# Optional read access to cluster-scoped resources. Without it, the operator plans waves without zones, claims volumes
# as ReadWriteOnce, and detects a missing storage class only from pending Pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: time-operator-cluster
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list]
  - apiGroups: [storage.k8s.io]
    resources: [csidrivers]
    verbs: [get]
---
# Extends the built-in view, edit and admin roles to TimeNetworks.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: timenetworks-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [time-coin.io]
    resources: [timenetworks]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: timenetworks-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [time-coin.io]
    resources: [timenetworks]
    verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: time-operator-cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: time-operator-cluster
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: time-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: time-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: time-operator
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: time-system
---
# Leader election among the operator's replicas.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: time-operator-lease
  namespace: time-system
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update, patch]
  # Consoles run the image of the operator's own Pod.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: time-operator-lease
  namespace: time-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: time-operator-lease
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: time-system
