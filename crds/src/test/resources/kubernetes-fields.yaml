# Short descriptions of the Kubernetes types that the CRD embeds. A name such as `type` or `value` means something else
# in each type, so `within` names the fields whose value is that type.
- within: [affinity]
  fields:
    nodeAffinity: Node affinity rules.
    podAffinity: Rules that place these Pods near other Pods.
    podAntiAffinity: Rules that keep these Pods away from other Pods.
- within: [nodeAffinity, podAffinity, podAntiAffinity]
  fields:
    preferredDuringSchedulingIgnoredDuringExecution: Weighted scheduling preferences.
    requiredDuringSchedulingIgnoredDuringExecution: Scheduling requirements.
- within: [preferredDuringSchedulingIgnoredDuringExecution]
  fields:
    podAffinityTerm: The Pods to match and their topology domain.
    preference: The node selector term to prefer.
    weight: Weight, 1 to 100.
- within: [requiredDuringSchedulingIgnoredDuringExecution]
  fields:
    nodeSelectorTerms: Terms of which a node must match at least one.
- within: [podAffinityTerm, requiredDuringSchedulingIgnoredDuringExecution, topologySpreadConstraints]
  fields:
    labelSelector: Selects the Pods to match.
    matchLabelKeys: Labels whose values must equal this Pod's.
    mismatchLabelKeys: Labels whose values must differ from this Pod's.
    namespaceSelector: Selects the Pods' namespaces by label.
    namespaces: Names of the Pods' namespaces.
    topologyKey: Node label that defines a topology domain.
- within: [topologySpreadConstraints]
  fields:
    maxSkew: Maximum difference in Pod count between domains.
    minDomains: Minimum number of domains.
    nodeAffinityPolicy: Whether to Honor or Ignore nodeSelector and node affinity.
    nodeTaintsPolicy: Whether to Honor or Ignore node taints.
    whenUnsatisfiable: ScheduleAnyway or DoNotSchedule.
- within: [p2pFrom]
  fields:
    ipBlock: Addresses to admit. It cannot be combined with a selector.
    namespaceSelector: Selects namespaces by label. Without podSelector, all their Pods are admitted.
    podSelector: Selects Pods by label. Without namespaceSelector, they are in the network's namespace.
- within: [ipBlock]
  fields:
    cidr: Range to admit, such as 203.0.113.0/24.
    except: Ranges within it that are not admitted.
- within: [labelSelector, namespaceSelector, nodeSelectorTerms, podSelector, preference]
  fields:
    matchExpressions: Label requirements, all of which must match.
    matchFields: Node field requirements.
    matchLabels: Labels and their required values.
- within: [matchExpressions, matchFields]
  fields:
    key: Key that the requirement applies to.
    operator: Comparison, such as In or Exists.
    values: Values to compare with.
- within: [tolerations]
  fields:
    effect: Taint effect to match; empty matches all.
    key: Taint key to match; empty matches all.
    operator: Equal or Exists.
    tolerationSeconds: How long a NoExecute taint is tolerated; forever if unset.
    value: Taint value to match.
- within: [podSecurityContext]
  fields:
    appArmorProfile: AppArmor profile of the containers.
    fsGroup: Group that owns the volumes.
    fsGroupChangePolicy: When volume ownership is changed, OnRootMismatch or Always.
    runAsGroup: Group ID of the processes.
    runAsNonRoot: Whether the containers must run as a non-root user.
    runAsUser: User ID of the processes.
    seLinuxChangePolicy: How the SELinux label is applied to volumes.
    seLinuxOptions: SELinux label of the containers.
    seccompProfile: Seccomp profile of the containers.
    supplementalGroups: Additional groups of the processes.
    supplementalGroupsPolicy: Merge adds the groups that the image defines; Strict does not.
    sysctls: Kernel parameters.
    windowsOptions: Windows only.
- within: [appArmorProfile, seccompProfile]
  fields:
    localhostProfile: The profile on the node, for type Localhost.
    type: RuntimeDefault, Localhost or Unconfined.
- within: [seLinuxOptions]
  fields:
    level: SELinux level.
    role: SELinux role.
    type: SELinux type.
    user: SELinux user.
- within: [sysctls]
  fields:
    name: Name of the kernel parameter.
    value: Value of the kernel parameter.
- within: [windowsOptions]
  fields:
    gmsaCredentialSpec: Windows only.
    gmsaCredentialSpecName: Windows only.
    hostProcess: Windows only.
    runAsUserName: Windows only.
- within: [resources]
  fields:
    claims: Dynamic resource claims of the container.
    limits: "Resource limits, such as memory: 1Gi."
    requests: "Resource requests, such as cpu: 100m."
- within: [claims]
  fields:
    name: Name of the resource claim.
    request: Name of a request in the claim.
- within: [valueFrom]
  fields:
    configMapKeyRef: A key of a ConfigMap.
    fieldRef: A field of the Pod.
    fileKeyRef: A key of an env file in a volume.
    resourceFieldRef: A resource request or limit of a container.
    secretKeyRef: A key of a Secret.
- within: [envFrom]
  fields:
    configMapRef: All keys of a ConfigMap.
    prefix: Prefix for each variable name.
    secretRef: All keys of a Secret.
- within: [configMapKeyRef, configMapRef]
  fields:
    key: Key in the ConfigMap.
    name: Name of the ConfigMap.
    optional: Whether the Pod may start without it.
- within: [secretKeyRef, secretRef]
  fields:
    key: Key in the Secret.
    name: Name of the Secret.
    optional: Whether the Pod may start without it.
- within: [fileKeyRef]
  fields:
    key: Key in the file.
    optional: Whether the Pod may start without it.
    path: Path of the file in the volume.
    volumeName: Name of the volume that holds the file.
- within: [fieldRef]
  fields:
    apiVersion: API version of the field path.
    fieldPath: Path of the field, such as status.hostIP.
- within: [resourceFieldRef]
  fields:
    containerName: Name of the container.
    divisor: Unit of the value, such as 1Mi.
    resource: The resource, such as limits.memory.
- within: [initContainers]
  fields:
    name: Name of the container.
- within: [volumes, volumeMounts]
  fields:
    name: Name of the volume.
- within: [volumeMounts]
  fields:
    bindMountOptions: Options of the bind mount.
    mountPath: Path in the container.
    mountPropagation: How mounts propagate between host and container.
    readOnly: Whether the mount is read-only.
    recursiveReadOnly: Whether nested mounts are read-only too.
    subPath: Path in the volume; its root if empty.
    subPathExpr: Like subPath, with variables such as $(POD_NAME).
- within: [conditions]
  fields:
    lastTransitionTime: When the condition's status last changed.
    message: Details, with the measured and expected values.
    observedGeneration: Generation of the spec that the condition reflects.
    reason: Cause of the status, in CamelCase.
    status: True, False or Unknown.
    type: Type of the condition.
