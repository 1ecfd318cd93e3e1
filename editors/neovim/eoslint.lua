-- Starts eoslint's language server for Java, Kotlin and configuration files. For Neovim 0.7 or later.
-- Copy it to ~/.config/nvim/lua/, and add require('eoslint').setup() to init.lua.
local M = {}

-- By name, since Neovim has no file type for some of these.
local file_patterns = {
  '*.java', '*.kt', '*.gradle.kts', '*.scala', '*.groovy', '*.gradle', '*.versions.toml',
  '*.avsc', '*.avdl', '*.proto',
  '*.properties', 'spring.factories', '*.AutoConfiguration.imports', '*.yml', '*.yaml', '*.json',
  '*.xml', '*.conf', '*.hocon', '*.cfg', '*.config', '*.props', '.env', '.env.*', '*.env', '*.sh',
  '*.bash', '*.sql', '*.cql', '*.lua',
  'Dockerfile*', 'dockerfile*', '*.Dockerfile', '*.dockerfile', 'Containerfile*',
  'containerfile*', '*.Containerfile', '*.containerfile',
}
local root_markers = { '.eoslint.yml', 'eoslint.yml', '.eoslint.yaml', 'eoslint.yaml', '.git', '.mvn' }

local function root_of(file)
  local folder, previous = vim.fn.fnamemodify(file, ':p:h'), nil
  while folder ~= previous do
    for _, marker in ipairs(root_markers) do
      if vim.fn.getftype(folder .. '/' .. marker) ~= '' then
        return folder
      end
    end
    folder, previous = vim.fn.fnamemodify(folder, ':h'), folder
  end
  return nil
end

--- @param options table|nil overrides for vim.lsp.start_client, such as cmd
function M.setup(options)
  local clients = {}
  vim.api.nvim_create_autocmd({ 'BufReadPost', 'BufNewFile', 'BufFilePost' }, {
    group = vim.api.nvim_create_augroup('eoslint', {}),
    pattern = file_patterns,
    callback = function(event)
      local root = root_of(event.file)
      local config = vim.tbl_extend('force', {
        name = 'eoslint',
        cmd = { 'eoslint', 'lsp' },
        root_dir = root,
      }, options or {})
      if vim.lsp.start then
        vim.lsp.start(config, { bufnr = event.buf })
        return
      end
      local key = root or ''
      if not (clients[key] and vim.lsp.get_client_by_id(clients[key])) then
        clients[key] = vim.lsp.start_client(config)
      end
      vim.lsp.buf_attach_client(event.buf, clients[key])
    end,
  })
  -- A plugin manager may call this after the first file was opened.
  vim.cmd('silent doautoall <nomodeline> eoslint BufReadPost')
end

return M
