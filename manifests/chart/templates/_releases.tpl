{{/* Ends the names of the cluster-wide objects that each release with watchNamespaces has for itself. */}}
{{- define "time-operator.suffix" -}}
{{- if .Values.watchNamespaces }}:{{ .Release.Namespace }}{{ end -}}
{{- end -}}

{{/* Takes a list of the context and an object from lookup. Not empty if that exists, and is not this release's. */}}
{{- define "time-operator.isForeign" -}}
{{- $release := (first .).Release -}}
{{- with last . -}}
{{- $owner := .metadata.annotations | default dict -}}
{{- if or (ne (get $owner "meta.helm.sh/release-name") $release.Name) (ne (get $owner "meta.helm.sh/release-namespace") $release.Namespace) }}true{{ end -}}
{{- end -}}
{{- end -}}

{{/* Not empty if this release leaves the CRD and the roles for users to another, because a cluster has them once. */}}
{{- define "time-operator.skipsShared" -}}
{{- if .Values.skipSharedObjects -}}
true
{{- else if .Values.watchNamespaces -}}
{{- include "time-operator.isForeign" (list . (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "timenetworks.time-coin.io")) -}}
{{- end -}}
{{- end -}}
