# Makes Kustomize treat a TimeNetwork like a Deployment: images: changes spec.image, and references follow generated and
# prefixed names.
# Copy this folder, and list it under components:. See docs/reference/automation.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations:
  - images.yaml
  - references.yaml
