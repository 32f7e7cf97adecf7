# The same objects as manifests/operator/rbac.yaml; OperatorFilesTest compares them.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: time-operator
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: time-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: time-operator
  labels:
    app.kubernetes.io/name: time-operator
rules:
  # The patch is used only to carry out the requests of a console: pause, resume, promote, roll back.
  - apiGroups: [time-coin.io]
    resources: [timenetworks]
    verbs: [get, list, watch, patch]
  - apiGroups: [time-coin.io]
    resources: [timenetworks/status]
    verbs: [patch]
  # Owner references that block deletion ask for this where the cluster enforces it.
  - apiGroups: [time-coin.io]
    resources: [timenetworks/finalizers]
    verbs: [update]
  # A masternode that has left the chain is taken away.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  # Revisions are written once, and deleted when nothing goes back to them; the patch adopts those of a restored network.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Keys are made once and never deleted; the patch sets whether they go with their network (storage.reclaim), and keeps how a
  # masternode joined or left.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch]
  # Volumes grow with the spec, follow storage.reclaim, and are made ahead of their Pods where they begin with a backup.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch]
  # The operator alone replaces Pods: it knows whom the quorum can spare.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  # Jobs run the preflight of a rollout, repairs and restores.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, delete]
  # spec.backup
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, create, patch, delete]
  # spec.console; who runs none may take these three rules out.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, create, patch]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, create, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [get, create, patch]
  # Whoever spends the coins of a network holds its Lease.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
  # Why a StatefulSet cannot make its Pod stands in its events alone.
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
# What belongs to no namespace. Without these rights the operator works too: waves are planned without zones, volumes are
# claimed ReadWriteOnce, and a storage class that does not exist is found by its Pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: time-operator-cluster
  labels:
    app.kubernetes.io/name: time-operator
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
# Who may view, edit or administer a namespace may do so with its networks too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: timenetworks-view
  labels:
    app.kubernetes.io/name: time-operator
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
    app.kubernetes.io/name: time-operator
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
  labels:
    app.kubernetes.io/name: time-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: time-operator-cluster
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: {{ .Release.Namespace }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: time-operator
  namespace: {{ quote . }}
  labels:
    app.kubernetes.io/name: time-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: time-operator
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: {{ $.Release.Namespace }}
{{- else }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: time-operator
  labels:
    app.kubernetes.io/name: time-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: time-operator
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
---
# The Lease by which replicas agree on one that acts.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: time-operator-lease
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: time-operator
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
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: time-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: time-operator-lease
subjects:
  - kind: ServiceAccount
    name: time-operator
    namespace: {{ .Release.Namespace }}
