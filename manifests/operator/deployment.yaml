# Two replicas: one acts, the other waits and goes on where it ended.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: time-operator
  namespace: time-system
spec:
  replicas: 2
  selector:
    matchLabels: {app.kubernetes.io/name: time-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: time-operator}
    spec:
      serviceAccountName: time-operator
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: time-operator}
      containers:
        - name: operator
          image: time-operator:1.3.0
          imagePullPolicy: IfNotPresent
          ports:
            - {name: http, containerPort: 8080}
          # It is ready when its informers have what is there; a replica that waits for its turn is ready too.
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 1
            failureThreshold: 300 # a machine busy with all that starts at once takes a minute
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          # About 160 MB resident; ./timenet bench rollout --on … measures memory, processor time and start.
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 320Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            # The root is read-only; Java and Vert.x want a folder to write.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
