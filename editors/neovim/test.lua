-- Edits the sample application 'orders', in the current folder, with the setup that EOSLINT_LUA names.
-- .ci/run editors runs it in a headless Neovim.
local PATIENCE_MS = 120000
local AUTO_COMMIT = 'auto-commit-in-transactional-loop'
local SHARED_ID = 'fixed-transactional-id-with-replicas'

local function edit(file)
  vim.cmd('edit ' .. vim.fn.fnameescape(file))
  return vim.api.nvim_get_current_buf()
end

local function find(buffer, rule)
  return vim.tbl_filter(function(diagnostic)
    return diagnostic.code == rule or vim.tbl_get(diagnostic, 'user_data', 'lsp', 'code') == rule
  end, vim.diagnostic.get(buffer))[1]
end

local function await(what, condition)
  assert(vim.wait(PATIENCE_MS, condition, 50), 'Timed out: ' .. what)
  io.stdout:write('ok: ', what, '\n')
end

local function request(buffer, method, params)
  params.textDocument = { uri = vim.uri_from_bufnr(buffer) }
  local _, answer = next(assert(vim.lsp.buf_request_sync(buffer, method, params, PATIENCE_MS)))
  return assert(answer.result, vim.inspect(answer))
end

-- What a verdict leaves open is a hint, which no suppression or setting of a rule removes.
local function problems(buffer)
  return vim.diagnostic.get(buffer, { severity = { min = vim.diagnostic.severity.INFO } })
end

local function start_of(diagnostic)
  return { line = diagnostic.lnum, character = diagnostic.col }
end

local function apply(buffer, rule, title)
  local position = start_of(find(buffer, rule))
  local actions = request(buffer, 'textDocument/codeAction', {
    range = { start = position, ['end'] = position },
    context = { diagnostics = {} },
  })
  for _, action in ipairs(actions) do
    if action.title:find(title) then
      return vim.lsp.util.apply_workspace_edit(action.edit, 'utf-16')
    end
  end
  error('No action ' .. title .. ' in ' .. vim.inspect(actions))
end

local function text_of(buffer)
  return table.concat(vim.api.nvim_buf_get_lines(buffer, 0, -1, true), '\n')
end

local function run()
  vim.cmd('filetype on')
  -- Opened before the setup runs, as with a plugin manager that loads it lazily.
  local properties = edit('order-relay/src/main/resources/order-consumer.properties')
  local exit_code
  dofile(vim.env.EOSLINT_LUA).setup({
    on_exit = function(code)
      exit_code = code
    end,
  })

  await('a finding in a properties file', function()
    return find(properties, AUTO_COMMIT)
  end)
  local finding = find(properties, AUTO_COMMIT)
  assert(finding.severity == vim.diagnostic.severity.ERROR and finding.lnum == 4, vim.inspect(finding))
  local hover = request(properties, 'textDocument/hover', { position = start_of(finding) })
  assert(hover.contents.value:find('Why it matters'), vim.inspect(hover))

  local java = edit('order-relay/src/main/java/com/acme/orders/relay/KafkaSettings.java')
  await('a finding in Java', function()
    return find(java, 'pipeline-reads-uncommitted')
  end)
  local line = find(java, 'pipeline-reads-uncommitted').lnum
  vim.api.nvim_buf_set_lines(java, 2, 2, true, { 'import half.typed.', '/* 😀 */ class {' })
  vim.api.nvim_buf_set_lines(properties, -1, -1, true, { '# eoslint:ignore[no-such-rule] a typo' })
  await('half-typed code keeps its findings, while other files get new ones', function()
    local kept = find(java, 'pipeline-reads-uncommitted')
    return #problems(properties) == 2 and kept and kept.lnum == line + 2
  end)
  vim.api.nvim_buf_set_lines(java, 2, 4, true, {})

  vim.api.nvim_buf_set_lines(properties, -2, -1, true, { 'isolation.level=read_committed' })
  await('an unsaved edit clears a finding in another file', function()
    return not find(java, 'pipeline-reads-uncommitted')
  end)

  apply(properties, AUTO_COMMIT, '^Set')
  await('a quick fix', function()
    return not find(properties, AUTO_COMMIT)
  end)
  assert(text_of(properties):find('\nenable.auto.commit=false\n', 1, true), text_of(properties))

  local yaml = edit('payment-service/src/main/resources/application.yml')
  await('a finding in YAML', function()
    return find(yaml, SHARED_ID)
  end)
  apply(yaml, SHARED_ID, '^Suppress')
  await('a suppression that lacks its reason', function()
    return find(yaml, 'suppression-without-reason')
  end)
  vim.api.nvim_buf_call(yaml, function()
    vim.cmd('%s/TODO: say why this is safe/standby/')
  end)
  await('a suppression', function()
    return #problems(yaml) == 0
  end)

  vim.fn.writefile({ 'rules:', '  transactional-id-shared-in-process: off' }, '.eoslint.yml')
  await('a settings file that another program writes', function()
    -- Without that rule, nothing has judged whether the id differs between instances.
    return #problems(java) == 1 and find(java, 'not-checked')
  end)

  local client = (vim.lsp.get_clients or vim.lsp.get_active_clients)()[1]
  for _, file in ipairs({ '.env.prod', 'kafka.hocon', 'Dockerfile-jvm', 'libs.versions.toml' }) do
    local buffer = edit(file)
    await('the server gets ' .. file, function()
      return vim.lsp.buf_is_attached(buffer, client.id)
    end)
  end
  assert(not vim.lsp.buf_is_attached(edit('Cargo.toml'), client.id), 'The server gets Cargo.toml')

  if vim.fn.has('nvim-0.11') == 1 then
    vim.lsp.get_clients()[1]:stop()
  else
    vim.lsp.stop_client(vim.lsp.get_active_clients())
  end
  await('the shutdown', function()
    return exit_code
  end)
  assert(exit_code == 0, 'The server exited with ' .. exit_code)
end

local passed, failure = xpcall(run, debug.traceback)
if not passed then
  io.stderr:write(failure, '\n')
end
vim.cmd(passed and 'qall!' or 'cquit!')
