nameReference:
  - kind: ConfigMap
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/env/valueFrom/configMapKeyRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/envFrom/configMapRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/initContainers/env/valueFrom/configMapKeyRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/initContainers/envFrom/configMapRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/volumes/configMap/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/volumes/projected/sources/configMap/name}
  - kind: Secret
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/env/valueFrom/secretKeyRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/envFrom/secretRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/initContainers/env/valueFrom/secretKeyRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/initContainers/envFrom/secretRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/volumes/secret/secretName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/volumes/projected/sources/secret/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/keySecretRef/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/imagePullSecrets/name}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/rpc/tls/secretName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/chain/fundingSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/backup/objectStore/credentialsSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/backup/objectStore/caSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/backup/objectStore/proxy/credentialsSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/restore/objectStore/credentialsSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/restore/objectStore/caSecret}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/restore/objectStore/proxy/credentialsSecret}
  - kind: PersistentVolumeClaim
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/volumes/persistentVolumeClaim/claimName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/backup/claimName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/restore/claimName}
  - kind: ServiceAccount
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/serviceAccountName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/backup/objectStore/serviceAccountName}
      - {group: time-coin.io, kind: TimeNetwork, path: spec/restore/objectStore/serviceAccountName}
  - kind: CronJob
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/rollout/gates/job/cronJob}
  - kind: PriorityClass
    fieldSpecs:
      - {group: time-coin.io, kind: TimeNetwork, path: spec/masternodes/priorityClassName}
