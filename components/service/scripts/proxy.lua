-- A filter that stores a request in a temporary file until its body is complete, and then sends it on to the queue.
-- Only HAProxy connects here. It has validated the request, writes it in canonical form, and sends one per connection.
-- HAProxy blocks while Lua accesses a file, which is short because the file is in the page cache.
--
-- A service with core.tcp() would be simpler, but in HAProxy 3.0.11 such a socket stalls once its buffer was full.

local MiB = 1024 * 1024
-- The bodies are stored before the API authenticates their clients, who must not be able to fill the node's disk.
local MAX_REQUEST = 128 * MiB
local MAX_STORED = 1024 * MiB
-- A request up to this size is accepted even if large ones have used up MAX_STORED.
local SMALL_REQUEST = MiB
-- Less than tune.bufsize.
local PIECE = 60 * 1024
-- Milliseconds.
local HOUR = 3600 * 1000

local function response(status, text, headers)
  return ("HTTP/1.1 %s\r\nContent-Type: text/plain\r\nContent-Length: %d\r\n%s\r\n%s"):format(status, #text, headers, text)
end

local TOO_LARGE = response("413 Content Too Large", "The request is larger than 128 MiB.\n", "")
local FULL = response("503 Service Unavailable", "Too many large requests are arriving.\n", "Retry-After: 10\r\n")

local stored = 0

local Spool = { id = "spool" }
Spool.__index = Spool

function Spool.new()
  -- `expected` is the number of bytes before the next line, or before the end of a body with a Content-Length.
  return setmetatable({ file = assert(io.tmpfile()), size = 0, part = "headers", line = "", expected = 0, delay = 1 }, Spool)
end

function Spool:release()
  if self.file then
    self.file:close()
    self.file = nil
    stored = stored - self.size
  end
end

-- For a stream that ends without end_analyze.
Spool.__gc = Spool.release

function Spool:is_complete()
  return self.part == "last" and self.expected == 0
end

function Spool:parse_line(line)
  if self.part == "chunk" then
    local size = tonumber(line:match("^%x+"), 16)
    if size == 0 then self.part = "trailers" else self.expected = size + #"\r\n" end
  elseif line ~= "\r\n" then
    self.length = self.length or tonumber(line:match("^content%-length: (%d+)"))
  elseif self.part == "trailers" then
    self.part = "last"
  else
    self.part = self.length and "last" or "chunk"
    self.expected = self.length or 0
  end
end

-- Follows the framing, to find the end of the request.
function Spool:parse(data)
  local position = 1
  while position <= #data do
    local last
    if self.expected > 0 then
      last = math.min(#data, position + self.expected - 1)
      self.expected = self.expected - (last - position + 1)
    else
      local newline = data:find("\n", position, true)
      last = newline or #data
      self.line = self.line .. data:sub(position, last)
      if newline then
        self:parse_line(self.line)
        self.line = ""
      end
    end
    position = last + 1
  end
end

-- Returns a response if the request is refused.
function Spool:append(data)
  self:parse(data)
  if self.expected > MAX_REQUEST - self.size - #data then return TOO_LARGE end
  if self.size > SMALL_REQUEST and stored > MAX_STORED then return FULL end
  if not self.file:write(data) then return FULL end
  self.size = self.size + #data
  stored = stored + #data
  if self:is_complete() and not self.file:seek("set") then return FULL end
end

function Spool:receive(txn, channel)
  if channel:input() == 0 then return end
  local refusal = self.file and self:append(channel:data())
  channel:remove(0, channel:input())
  if refusal then
    self:release()
    txn.res:send(refusal)
  end
end

-- Returns the number of bytes to forward. HAProxy does not call a filter when the queue has taken them, so this polls.
function Spool:replay(channel)
  -- The client has gone, or has had an early response.
  if not channel:may_recv() then
    self:release()
    return channel:input()
  end
  if channel:output() > 0 then
    self.delay = math.min(2 * self.delay, 100)
    return 0
  end
  local piece = self.file:read(PIECE)
  if not piece then
    self:release()
    return channel:input()
  end
  assert(channel:insert(piece, channel:input()) == #piece)
  self.delay = 1
  -- One byte stays, because HAProxy frees an empty buffer, and a filter cannot allocate one.
  return channel:input() - 1
end

function Spool:start_analyze(_, channel)
  if not channel:is_resp() then filter.register_data_filter(self, channel) end
end

function Spool:tcp_payload(txn, channel)
  if not self:is_complete() then self:receive(txn, channel) end
  local count = self:is_complete() and self.file and self:replay(channel) or 0
  -- Always a new time, because HAProxy spins on one that has passed.
  filter.wake_time(self:is_complete() and self.file and self.delay or HOUR)
  return count
end

function Spool:end_analyze(_, channel)
  if not channel:is_resp() then self:release() end
end

core.register_filter("spool", Spool, function(class) return class end)
