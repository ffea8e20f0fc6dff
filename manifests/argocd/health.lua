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
