# Generated from the .lua files in this folder by `make generate`: change those.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
  labels:
    app.kubernetes.io/part-of: argocd
data:
  resource.customizations.health.countersign.dev_ApprovalRequest: |
    -- What Argo CD shows as the health of an ApprovalRequest, and what a sync wave waits for.
    --
    -- Suspended means "waiting for approval". A wave continues only when the request is Healthy, and fails when
    -- it is Degraded. An unrecognized phase is Unknown, which also blocks the wave.
    --
    -- Argo CD runs this without Lua's string library, so a string can be measured but not truncated.
    local HEALTH = {
      Pending = "Suspended",
      Approved = "Progressing",
      Executing = "Progressing",
      Succeeded = "Healthy",
      Failed = "Degraded",
      Denied = "Degraded",
      Expired = "Degraded",
      Cancelled = "Degraded",
    }
    local LONGEST = 4096 -- bytes: the CRD's 1,024 characters of UTF-8

    local status = obj.status
    if type(status) ~= "table" or status.phase == nil then
      -- The request has no plan to review yet, so it is not waiting for approval.
      return { status = "Progressing", message = "The operator has not processed this request yet." }
    end

    local health = HEALTH[status.phase]
    if health == nil then
      return {
        status = "Unknown",
        message = "The phase is not recognized. Update the health check in argocd-cm.",
      }
    end

    -- A success that is still Failing is a repair that has not worked, unless the operator has marked it.
    local outcome = type(status.outcome) == "table" and status.outcome or {}
    if health == "Healthy" and outcome.health == "Failing" and not outcome.notARepair then
      health = "Degraded"
    end

    local message = status.message
    if type(message) ~= "string" or message == "" then
      message = "The request is " .. status.phase .. "."
    elseif #message > LONGEST then
      message = "The request is " .. status.phase .. "; status.message is too long to display."
    end
    return { status = health, message = message }
  resource.customizations.actions.countersign.dev_ApprovalRequest: |
    discovery.lua: |
      -- The actions that Argo CD offers on an ApprovalRequest. There is no approve action, because the
      -- approval would be recorded under Argo CD's name instead of the user's.
      local actions = {}
      local status = obj.status
      local phase = type(status) == "table" and status.phase
      local goes_on = phase == "Pending" or phase == "Approved" or phase == "Executing"
      if goes_on and not (obj.spec and obj.spec.cancelled) then
        actions["cancel"] = {
          ["displayName"] = "Cancel this request",
          ["iconClass"] = "fa fa-fw fa-ban",
        }
      end
      return actions
    definitions:
    - name: cancel
      action.lua: |
        -- Cancels the request, or stops its execution. The API server accepts this from the requester and from approvers.
        -- Argo CD's server sends the update, so it must use the account that created the request. See docs/guides/argo-cd.md.
        obj.spec.cancelled = true
        return obj
