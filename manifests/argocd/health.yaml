# Teaches Argo CD the health of a TimeNetwork. It is a patch of Argo CD's own ConfigMap:
#   kubectl -n argocd patch configmap argocd-cm --patch-file manifests/argocd/health.yaml
data:
  resource.customizations.health.time-coin.io_TimeNetwork: |
    local status = obj.status or {}
    if status.conditions == nil or status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Waiting for the operator to observe the spec"}
    end

    local conditions = {}
    for _, condition in ipairs(status.conditions) do
      conditions[condition.type] = condition
    end
    local function holds(name)
      return conditions[name] ~= nil and conditions[name].status == "True"
    end
    local function health(word, name)
      return {status = word, message = (conditions[name] or {}).message or ""}
    end

    if holds("Stalled") then
      return health("Degraded", "Stalled")
    end
    if status.phase == "Hibernated" then
      return health("Suspended", "Ready")
    end
    if holds("Reconciling") then
      local reason = conditions.Reconciling.reason
      if status.phase == "Paused" or reason == "OutsideWindow" or reason == "AwaitingPromotion"
        or reason == "CheckInconclusive" then
        return health("Suspended", "Reconciling")
      end
      return health("Progressing", "Reconciling")
    end
    if holds("Degraded") then
      return health("Degraded", "Degraded")
    end
    return health(holds("Ready") and "Healthy" or "Progressing", "Ready")
