-- Pauses the health checks while the node has no client, as on most compute nodes. Each check of a Galera node costs a request to the
-- Kubernetes API and a login to MariaDB.

local seconds_after_start = 5
local seconds_after_client = 300

local function traffic()
  local sessions, bytes = 0, 0
  for _, frontend in pairs(core.frontends) do
    local stats = frontend:get_stats()
    sessions, bytes = sessions + stats.scur, bytes + stats.bin
  end
  return sessions, bytes
end

local function set_checks(server, is_enabled)
  if is_enabled then
    server:check_enable()
  else
    server:check_disable()
  end
end

core.register_task(function()
  local seconds_left, last_sessions, last_bytes = seconds_after_start, 0, 0
  local database = core.backends.database
  while true do
    core.sleep(1)
    local sessions, bytes = traffic()
    -- The kubelet's probes send nothing and close at once. A client also sends nothing until MariaDB has greeted it.
    local has_client = bytes > last_bytes or (sessions > 0 and last_sessions > 0)
    last_sessions, last_bytes = sessions, bytes
    seconds_left = has_client and seconds_after_client or seconds_left - 1
    -- Only a check brings a server back. With none available, clients are closed at once, and look like probes.
    local is_enabled = seconds_left > 0 or database:get_srv_act() == 0
    for _, server in pairs(core.backends.servers.servers) do
      set_checks(server, is_enabled)
    end
    set_checks(database.servers.primary, is_enabled)
  end
end)
