apiVersion: v1
kind: Service
metadata:
  # Differs from the test Pod's name, which would resolve to that Pod itself.
  name: time-operator-health
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  selector: {app.kubernetes.io/name: time-operator}
  ports:
    - {name: http, port: 8080}
---
apiVersion: v1
kind: Pod
metadata:
  name: time-operator-test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  # The Service is as new as this Pod, and may have no endpoints at the first attempt.
  restartPolicy: OnFailure
  activeDeadlineSeconds: 120
  {{- with or .Values.imagePullSecrets (.Values.global).imagePullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ if kindIs "string" . }}{{ quote . }}{{ else }}{{ quote .name }}{{ end }}
    {{- end }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector: {{ toJson . }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations: {{ toJson . }}
  {{- end }}
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: ask
      image: {{ .Values.test.image }}
      command: [wget, -qO-, "http://time-operator-health:8080/health/ready"]
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
