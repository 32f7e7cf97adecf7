---
apiVersion: "apps/v1"
kind: "ControllerRevision"
metadata:
  labels:
    app.kubernetes.io/managed-by: "time-operator"
    app.kubernetes.io/name: "time-node"
    time-coin.io/network: "testnet"
    time-coin.io/revision: "9bd2a9265b"
  name: "testnet-9bd2a9265b"
  namespace: "chain"
  ownerReferences:
  - apiVersion: "time-coin.io/v1alpha1"
    kind: "TimeNetwork"
    blockOwnerDeletion: true
    controller: true
    name: "testnet"
    uid: "1f1e"
data:
  image: "time-node:1.0.0"
  pools:
    gold:
      metadata:
        labels:
          team: "chain"
          time-coin.io/tier: "Gold"
      spec:
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    time-coin.io/network: "testnet"
                topologyKey: "kubernetes.io/hostname"
              weight: 100
        automountServiceAccountToken: false
        containers:
        - env:
          - name: "POD_NAME"
            valueFrom:
              fieldRef:
                fieldPath: "metadata.name"
          - name: "TIME_NAME"
            valueFrom:
              fieldRef:
                fieldPath: "metadata.labels['time-coin.io/masternode']"
          - name: "TIME_P2P_ADVERTISE"
            value: "$(POD_NAME).testnet-p2p.chain.svc:24100"
          - name: "TIME_LOG_LEVEL"
            value: "debug"
          image: "time-node:1.0.0"
          imagePullPolicy: "IfNotPresent"
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: "/health/live"
              port: "rpc"
            periodSeconds: 10
            timeoutSeconds: 2
          name: "node"
          ports:
          - containerPort: 24100
            name: "p2p"
            protocol: "TCP"
          - containerPort: 24101
            name: "rpc"
            protocol: "TCP"
          readinessProbe:
            failureThreshold: 2
            httpGet:
              path: "/health/ready"
              port: "rpc"
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            limits:
              memory: "384Mi"
            requests:
              cpu: "100m"
              memory: "192Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - "ALL"
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: "/health/live"
              port: "rpc"
            periodSeconds: 2
            timeoutSeconds: 2
          terminationMessagePolicy: "FallbackToLogsOnError"
          volumeMounts:
          - mountPath: "/var/lib/time"
            name: "data"
          - mountPath: "/etc/time/genesis"
            name: "genesis"
            readOnly: true
          - mountPath: "/etc/time/key"
            name: "key"
            readOnly: true
          - mountPath: "/etc/time/peers"
            name: "peers"
            readOnly: true
          - mountPath: "/etc/time/node.yaml"
            name: "settings"
            readOnly: true
            subPath: "node.yaml"
          - mountPath: "/tmp"
            name: "tmp"
          - mountPath: "/etc/time/rpc-clients"
            name: "time-rpc-clients"
            readOnly: true
        enableServiceLinks: false
        imagePullSecrets:
        - name: "pull"
        securityContext:
          fsGroup: 65532
          fsGroupChangePolicy: "OnRootMismatch"
          runAsGroup: 65532
          runAsNonRoot: true
          runAsUser: 65532
          seccompProfile:
            type: "RuntimeDefault"
        terminationGracePeriodSeconds: 630
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              time-coin.io/network: "testnet"
          maxSkew: 1
          topologyKey: "topology.kubernetes.io/zone"
          whenUnsatisfiable: "ScheduleAnyway"
        - labelSelector:
            matchLabels:
              time-coin.io/network: "testnet"
          maxSkew: 1
          topologyKey: "kubernetes.io/hostname"
          whenUnsatisfiable: "ScheduleAnyway"
        volumes:
        - configMap:
            name: "testnet-genesis"
          name: "genesis"
        - configMap:
            name: "testnet-peers"
          name: "peers"
        - configMap:
            name: "testnet-settings-e76793aab2"
          name: "settings"
        - name: "key"
          secret:
            defaultMode: 288
        - emptyDir:
            sizeLimit: "128Mi"
          name: "tmp"
        - name: "time-rpc-clients"
          secret:
            defaultMode: 288
            optional: true
            secretName: "testnet-rpc-client"
revision: 3
