-- What a script finds: Lua's own functions as far as Redis has them, and the table redis. Everything is shared by the scripts of this state, so none of it
-- may be changed: tables are behind userdata, which no function of Lua can write to.
local CALL, PCALL, SHA1, LOG, RESP, RANDOM, SEED, BIT, ALLOWED, FULL = 1, 2, 3, 4, 5, 6, 7, 14, 15, 16

local error, floor, format, getinfo, getmetatable, newproxy, pcall, rawget, rawset, select, setmetatable, tonumber, tostring, type =
  error, math.floor, string.format, debug.getinfo, getmetatable, newproxy, pcall, rawget, rawset, select, setmetatable, tonumber, tostring, type
local byte, concat = string.byte, table.concat

-- How deep calls from C may go: see LuaMachine.
do
  local function deeper()
    host()
    pcall(deeper)
  end
  pcall(deeper)
  local function down(levels)
    if levels <= 0 then host(1, 2) else pcall(down, levels - 1) end
  end
  down(host(1))
end

local function refuseChange() error('Attempt to modify a readonly table', 2) end

local function readonly(fields)
  local seen = newproxy(true)
  local meta = getmetatable(seen)
  meta.__index, meta.__newindex, meta.__metatable = fields, refuseChange, false
  return seen
end

local function pick(from, names)
  local picked = {}
  for name in names:gmatch('%S+') do picked[name] = from[name] end
  return picked
end

local function bad(argument, name, why, more) error(format("bad argument #%d to '%s' (%s)", argument, name, why), 3 + (more or 0)) end

local function got(count, argument, value) return argument > count and 'no value' or type(value) end

-- ---- redis

local redis = {REDIS_VERSION = '7.2.4', REDIS_VERSION_NUM = 0x00070204, LOG_DEBUG = 0, LOG_VERBOSE = 1, LOG_NOTICE = 2, LOG_WARNING = 3,
  REPL_ALL = 3, REPL_AOF = 1, REPL_NONE = 0, REPL_REPLICA = 2, REPL_SLAVE = 2}

function redis.call(...)
  local reply, failed = host(CALL, ...)
  if failed then error(reply) end
  return reply
end

function redis.pcall(...)
  local reply = host(PCALL, ...)
  return reply
end

local function fail(text) error({err = 'ERR ' .. text}) end

local function replyTable(field, count, text)
  if count ~= 1 or type(text) ~= 'string' then return {err = 'ERR wrong number or type of arguments'} end
  return {[field] = text}
end

function redis.status_reply(...) return replyTable('ok', select('#', ...), (...)) end

function redis.error_reply(...)
  local reply = replyTable('err', select('#', ...), (...))
  local text = reply.err
  if text:sub(1, 1) == '-' then text = text:sub(2) end
  if text == '' then text = 'ERR ' end
  reply.err = text
  return reply
end

function redis.sha1hex(...)
  if select('#', ...) ~= 1 then fail('wrong number of arguments') end
  local text = ...
  return host(SHA1, type(text) == 'number' and tostring(text) or type(text) == 'string' and text or '')
end

function redis.log(...)
  local count = select('#', ...)
  if count < 2 then fail('redis.log() requires two arguments or more.') end
  local level = ...
  if type(level) ~= 'number' then fail('First argument must be a number (log level).') end
  if level < 0 or level > 3 then fail('Invalid debug level.') end
  local parts = {}
  for i = 2, count do
    local part = select(i, ...)
    if type(part) == 'string' or type(part) == 'number' then parts[#parts + 1] = part end
  end
  host(LOG, level, concat(parts, ' '))
end

function redis.setresp(...)
  if select('#', ...) ~= 1 then fail('redis.setresp() requires one argument.') end
  local version = tonumber((...))
  if version ~= 2 and version ~= 3 then fail('RESP version must be 2 or 3.') end
  host(RESP, version)
end

function redis.set_repl(...)
  if select('#', ...) ~= 1 then fail('redis.set_repl() requires one argument.') end
  local flags = tonumber((...)) or 0
  if flags < 0 or flags > 3 then fail('Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.') end
end

function redis.acl_check_cmd(...)
  if select('#', ...) == 0 then fail('Please specify at least one argument for this redis lib call') end
  local known, allowed = host(ALLOWED, ...)
  if not known then fail('Invalid command passed to redis.acl_check_cmd()') end
  return allowed
end

function redis.replicate_commands() return true end
function redis.breakpoint() return false end
function redis.debug() end

-- ---- bit

local bit = {}

local function bitwise(name, code, most)
  bit[name] = function(...)
    local result = host(BIT, code, ...)
    if result then return result end
    local count, values = select('#', ...), {...}
    local function check(i)
      local value = values[i]
      if i > count or not tonumber(value) then bad(i, name, 'number expected, got ' .. got(count, i, value), 1) end
    end
    check(1)
    -- In the order in which the library looks at them.
    if most == 2 then check(2) end
    for i = count, 2, -1 do check(i) end
  end
end

bitwise('tobit', 0, 1)
bitwise('bnot', 1, 1)
bitwise('bswap', 2, 1)
bitwise('band', 3, 1)
bitwise('bor', 4, 1)
bitwise('bxor', 5, 1)
bitwise('lshift', 6, 2)
bitwise('rshift', 7, 2)
bitwise('arshift', 8, 2)
bitwise('rol', 9, 2)
bitwise('ror', 10, 2)

function bit.tohex(...)
  local value, digits = ...
  local count = select('#', ...)
  if not tonumber(value) then bad(1, 'tohex', 'number expected, got ' .. got(count, 1, value)) end
  if count > 1 and not tonumber(digits) then bad(2, 'tohex', 'number expected, got ' .. type(digits)) end
  digits = count > 1 and host(BIT, 0, digits) or 8
  local letters = 'x'
  if digits < 0 then digits, letters = -digits, 'X' end
  if digits > 8 then digits = 8 end
  if digits == 0 then return '' end
  return format('%08' .. letters, host(BIT, 0, value) % 4294967296):sub(-digits)
end

-- ---- Lua's own

local globals = pick(_G, [[_VERSION assert error gcinfo getmetatable ipairs next pairs rawequal select tonumber tostring type unpack]])

local coroutines = pick(coroutine, 'create running status wrap yield')
local resume = coroutine.resume
local function resumed(fine, ...)
  if not fine and (...) == 'not enough memory' then host(FULL) end
  return fine, ...
end
function coroutines.resume(...) return resumed(resume(...)) end
globals.coroutine = readonly(coroutines)
globals.table = readonly(pick(table, 'concat foreach foreachi getn insert maxn remove setn sort'))
local strings = pick(string, 'byte char dump find format gfind gmatch gsub len lower match rep reverse sub upper')
globals.string = readonly(strings)
getmetatable('').__index = strings
getmetatable('').__metatable = false

local maths = pick(math, [[abs acos asin atan atan2 ceil cos cosh deg exp floor fmod frexp huge ldexp log log10 max min mod modf pi pow rad sin sinh sqrt
  tan tanh]])

function maths.random(...)
  local count = select('#', ...)
  local least, most = ...
  for i = 1, count > 2 and 0 or count do
    local value = select(i, ...)
    if not tonumber(value) then bad(i, 'random', 'number expected, got ' .. type(value)) end
  end
  local drawn = host(RANDOM)
  if count == 0 then return drawn end
  if count > 2 then error('wrong number of arguments', 2) end
  if count == 1 then least, most = 1, least end
  least, most = tonumber(least), tonumber(most)
  least, most = least - least % 1, most - most % 1
  if least > most then bad(count, 'random', 'interval is empty') end
  return floor(drawn * (most - least + 1)) + least
end

function maths.randomseed(...)
  local seed = ...
  if not tonumber(seed) then bad(1, 'randomseed', 'number expected, got ' .. got(select('#', ...), 1, seed)) end
  host(SEED, seed)
end

globals.math = readonly(maths)

-- Garbage goes by itself; a script that stops that would do it to all others.
local count = collectgarbage
function globals.collectgarbage(what) return what == 'count' and count('count') or 0 end

-- Redis' own: of an error that is a reply only the text is left.
local function settled(fine, ...)
  if fine then return true, ... end
  local raised = ...
  -- Else a script could go on failing for ever, and each time it copies what it has.
  if raised == 'not enough memory' then host(FULL) end
  local text = type(raised) == 'table' and raised.err
  return false, (type(text) == 'string' or type(text) == 'number') and text or raised
end

function globals.pcall(...) return settled(pcall(...)) end

-- The handler of Lua's own runs where no hook can end it.
function globals.xpcall(...)
  if select('#', ...) < 2 then bad(2, 'xpcall', 'value expected') end
  local run, handler = ...
  local function ended(fine, ...)
    if fine then return true, ... end
    if (...) == 'not enough memory' then host(FULL) end
    return false, handler((...))
  end
  return ended(pcall(run))
end

-- Byte code can do anything to the process.
local loadstring = loadstring
function globals.loadstring(text, name)
  if type(text) == 'string' and byte(text, 1) == 27 then return nil, 'byte code is not allowed' end
  return loadstring(text, name)
end

function globals.load(more, name)
  if type(more) ~= 'function' then bad(1, 'load', 'function expected, got ' .. type(more)) end
  local parts = {}
  while true do
    local fine, part = pcall(more)
    if not fine then return nil, part end
    if part == nil or part == '' then break end
    if type(part) ~= 'string' then return nil, 'reader function must return a string' end
    parts[#parts + 1] = part
  end
  return globals.loadstring(concat(parts), name or '=(load)')
end

function globals.rawset(of, key, value)
  if type(of) == 'userdata' then error({err = 'ERR Attempt to modify a readonly table'}) end
  return rawset(of, key, value)
end

function globals.setmetatable(of, meta)
  if type(of) == 'userdata' then error({err = 'ERR Attempt to modify a readonly table'}) end
  return setmetatable(of, meta)
end

function globals.rawget(of, key)
  if type(of) == 'userdata' then return of[key] end
  return rawget(of, key)
end

local ofScripts = readonly(redis)
globals.redis = ofScripts
globals.bit = readonly(bit)
globals.cjson = readonly(cjson)
globals.cmsgpack = readonly(cmsgpack)
globals.struct = readonly(struct)
globals._G = readonly(globals)

local strict = {__index = function(_, name)
  error("Script attempted to access nonexistent global variable '" .. tostring(name) .. "'", 2)
end}
setmetatable(globals, strict)

-- ---- libraries of functions

local ofFunctions = readonly(pick(redis, [[REDIS_VERSION REDIS_VERSION_NUM LOG_DEBUG LOG_VERBOSE LOG_NOTICE LOG_WARNING REPL_ALL REPL_AOF REPL_NONE
  REPL_REPLICA REPL_SLAVE acl_check_cmd call error_reply log pcall set_repl setresp sha1hex status_reply]]))
local FLAGS = {['no-writes'] = 1, ['allow-oom'] = 2, ['allow-stale'] = 4, ['no-cluster'] = 8, ['allow-cross-slot-keys'] = 16}

-- What the library that is being loaded has registered, in its order and by name.
local registered, byName

local function isText(value) return type(value) == 'string' or type(value) == 'number' end

local function flagsOf(words)
  if type(words) ~= 'table' then fail('flags argument to redis.register_function must be a table representing function flags') end
  local flags, set = 0, {}
  for i = 1, #words do
    local flag = isText(words[i]) and FLAGS[tostring(words[i]):lower()]
    if not flag then fail('unknown flag given') end
    if not set[flag] then flags, set[flag] = flags + flag, true end
  end
  return flags
end

local function named(arguments)
  if type(arguments) ~= 'table' then
    fail('calling redis.register_function with a single argument is only applicable to Lua table (representing named arguments).')
  end
  local name, callback, description, flags
  for key, value in next, arguments do
    if not isText(key) then fail('named argument key given to redis.register_function is not a string') end
    key = tostring(key):lower()
    if key == 'function_name' then
      if not isText(value) then fail('function_name argument given to redis.register_function must be a string') end
      name = tostring(value)
    elseif key == 'description' then
      if not isText(value) then fail('description argument given to redis.register_function must be a string') end
      description = tostring(value)
    elseif key == 'callback' then
      if type(value) ~= 'function' then fail('callback argument given to redis.register_function must be a function') end
      callback = value
    elseif key == 'flags' then
      flags = flagsOf(value)
    else
      fail('unknown argument given to redis.register_function')
    end
  end
  if not name then fail('redis.register_function must get a function name argument') end
  if not callback then fail('redis.register_function must get a callback argument') end
  return name, callback, description, flags
end

local function register(...)
  local count = select('#', ...)
  if count < 1 or count > 2 then fail('wrong number of arguments to redis.register_function') end
  local name, callback, description, flags = ...
  if count == 1 then
    name, callback, description, flags = named(name)
  else
    if not isText(name) then fail('first argument to redis.register_function must be a string') end
    if type(callback) ~= 'function' then fail('second argument to redis.register_function must be a function') end
    name = tostring(name)
  end
  if not name:find('^[%w_]+$') then
    fail('Library names can only contain letters, numbers, or underscores(_) and must be at least one character long')
  end
  if byName[name] then fail('Function already exists in the library') end
  registered[#registered + 1] = {name, description or false, flags or 0}
  byName[name] = callback
end

-- All that a library finds while it is loaded.
local whileLoading = pick(redis, 'log REDIS_VERSION REDIS_VERSION_NUM LOG_DEBUG LOG_VERBOSE LOG_NOTICE LOG_WARNING')
whileLoading.register_function = register
whileLoading = setmetatable({redis = readonly(setmetatable(whileLoading, strict))}, strict)

-- ---- running

local scope = {__index = globals, __newindex = refuseChange, __metatable = false}

-- With a table of arguments it is a script. Without, it is a library: it is loaded, and answers what it has registered, or runs the function of that name. It is loaded
-- for each call: nothing that it keeps in its own variables stays behind.
local function run(script, keys, arguments)
  resetJson()
  if type(arguments) == 'table' then
    scope.__index, globals.redis, globals.KEYS, globals.ARGV = globals, ofScripts, keys, arguments
    return script()
  end
  registered, byName = {}, {}
  scope.__index = whileLoading
  script()
  scope.__index, globals.redis, globals.KEYS, globals.ARGV = globals, ofFunctions, nil, nil
  if not arguments then return registered end
  return byName[arguments](keys[1], keys[2])
end

-- As Redis' own handler: where the error was raised, frames of this file left out.
local function located(raised)
  if type(raised) ~= 'table' then raised = {err = 'ERR ' .. tostring(raised)} end
  local level = 2
  local at = getinfo(level, 'Sl')
  if at and at.what == 'C' then
    level = level + 1
    at = getinfo(level, 'Sl')
  end
  while at and (at.source == '=redis' or at.what == 'tail') do
    level = level + 1
    at = getinfo(level, 'Sl')
  end
  if at then
    rawset(raised, 'source', at.source)
    rawset(raised, 'line', at.currentline)
  end
  return raised
end

return run, located, setmetatable({}, scope)
