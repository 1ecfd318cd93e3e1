-- Edits the compiled Kotlin projects, in the current folder, with the setup that EOSLINT_LUA names.
-- .ci/run kotlin runs it in a headless Neovim.
local PATIENCE_MS = 120000
local FILE = 'plain/src/main/kotlin/com/cellarbook/plain/LabelForwarder.kt'

local function await(what, condition)
  assert(vim.wait(PATIENCE_MS, condition, 50), 'Timed out: ' .. what)
  io.stdout:write('ok: ', what, '\n')
end

local function shows(code)
  return function()
    local codes = vim.tbl_map(function(diagnostic)
      return diagnostic.code or vim.tbl_get(diagnostic, 'user_data', 'lsp', 'code')
    end, vim.diagnostic.get(0))
    return vim.deep_equal(codes, { code })
  end
end

local function run()
  dofile(vim.env.EOSLINT_LUA).setup()
  vim.cmd('filetype on')
  vim.cmd('edit ' .. FILE)
  await('a finding in Kotlin', shows('unchecked-send'))

  vim.api.nvim_buf_set_lines(0, 0, 0, true, { '// not compiled' })
  await('an unsaved edit is not checked', shows('not-checked'))
  vim.api.nvim_buf_set_lines(0, 0, 1, true, {})
  await('taking it back restores the finding', shows('unchecked-send'))

  assert(os.rename('plain/target/classes', 'plain/target/cleaned'))
  await('a clean build folder has no findings', function()
    return not shows('unchecked-send')()
  end)
  assert(os.rename('plain/target/cleaned', 'plain/target/classes'))
  await('new classes are noticed', shows('unchecked-send'))
end

local passed, failure = xpcall(run, debug.traceback)
if not passed then
  io.stderr:write(failure, '\n')
end
vim.cmd(passed and 'qall!' or 'cquit!')
