// Tries the packaged extension in real VS Code, served by code-server and driven with Chromium.
// Usage: npm run try -- [SCREENSHOT]. Both programs must be on the PATH, or in CODE_SERVER and CHROMIUM.
// EOSLINT_VSIX names another package than eoslint.vsix.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import path from "node:path";
import readline from "node:readline";
import { type Page, chromium } from "playwright-core";

const PATIENCE_MS = 180_000;
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), "eoslint-vscode-"));
const project = path.join(scratch, "orders");
const userData = path.join(scratch, "user-data");
const folders = [
  ...["--config", path.join(scratch, "config.yaml")],
  ...["--user-data-dir", userData],
  ...["--extensions-dir", path.join(scratch, "extensions")],
];

function program(name: string, variable: string): string {
  const onPath = (process.env.PATH ?? "").split(path.delimiter).map((dir) => path.join(dir, name));
  const found = process.env[variable] ?? onPath.find((file) => fs.existsSync(file));
  assert.ok(found, `There is no '${name}' on the PATH, and ${variable} is not set.`);
  return found;
}

function writeJson(file: string, value: object) {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, JSON.stringify(value));
}

function prepare() {
  fs.cpSync("../../test-fixtures/applications/orders", project, { recursive: true });
  for (const name of fs.readdirSync(project, { recursive: true, encoding: "utf8" })) {
    const file = path.join(project, name);
    if (fs.statSync(file).isFile()) {
      const text = fs.readFileSync(file, "utf8");
      fs.writeFileSync(file, text.replace(/^# expect: .*\n| (\/\/|#) expect: .*/gm, ""));
    }
  }
  // The workspace is not trusted, so this must have no effect.
  writeJson(path.join(project, ".vscode", "settings.json"), { "eoslint.path": "missing.jar" });
  writeJson(path.join(userData, "User", "settings.json"), {
    "chat.disableAIFeatures": true,
    "editor.codeActionsOnSave": { "source.fixAll.eoslint": "explicit" },
    "editor.minimap.enabled": false,
    "extensions.autoCheckUpdates": false,
    "extensions.ignoreRecommendations": true,
    "files.autoSave": "off",
    "security.workspace.trust.banner": "never",
    "security.workspace.trust.startupPrompt": "never",
    "workbench.secondarySideBar.defaultVisibility": "hidden",
    "workbench.startupEditor": "none",
  });
}

function printLogs() {
  const logs = path.join(userData, "logs");
  for (const name of fs.readdirSync(logs, { recursive: true, encoding: "utf8" })) {
    if (/(eoslint|remoteexthost)\.log$/.test(name)) {
      console.error(`== ${name}\n${fs.readFileSync(path.join(logs, name), "utf8")}`);
    }
  }
}

async function addressIn(log: NodeJS.ReadableStream): Promise<string> {
  for await (const line of readline.createInterface(log)) {
    const address = /HTTP server listening on (\S+)/.exec(line)?.[1];
    if (address) {
      return address;
    }
  }
  throw new Error("code-server ended before it listened.");
}

async function chooseQuickFix(page: Page, title: RegExp, screenshot?: string) {
  await page.keyboard.press("Control+Period");
  const action = page.locator(".action-widget .monaco-list-row", { hasText: title });
  await action.waitFor();
  if (screenshot) {
    await page.screenshot({ path: screenshot });
  }
  const focused = action.and(page.locator(".focused"));
  while ((await focused.count()) === 0) {
    await page.keyboard.press("ArrowDown");
  }
  await page.keyboard.press("Enter");
}

async function tryExtension(page: Page, screenshot?: string) {
  const problem = (rule: string) => page.locator(".markers-panel .monaco-list-row", { hasText: rule });
  const code = (text: string | RegExp) => page.locator(".view-line", { hasText: text });
  // The list renders only the rows in sight, so it is filtered to the rule.
  const show = async (rule: string, line: string) => {
    await page.getByPlaceholder(/^Filter/).fill(rule);
    await problem(rule).dblclick();
    await code(line).click({ position: { x: 80, y: 8 } });
    await page.locator(".squiggly-error").waitFor();
  };

  await page.locator(".statusbar", { hasText: "Restricted Mode" }).waitFor();
  await page.locator("#status\\.problems").click();
  await show("auto-commit-in-transactional-loop", "enable.auto.commit=true");
  console.log("ok: a Problems entry and a squiggle, in Restricted Mode");

  await page.keyboard.press("Control+Shift+Enter");
  await page.keyboard.type("# Offsets.");
  await problem("auto-commit-in-transactional-loop").filter({ hasText: "[Ln 5," }).waitFor();
  await page.keyboard.press("Control+S");
  await code("enable.auto.commit=false").waitFor();
  await problem("auto-commit-in-transactional-loop").waitFor({ state: "detached" });
  console.log("ok: a comment moves the finding, and a save fixes it");

  await page.keyboard.press("Control+Z");
  await show("auto-commit-in-transactional-loop", "enable.auto.commit=true");
  await chooseQuickFix(page, /^\s*Set /, screenshot);
  await code("enable.auto.commit=false").waitFor();
  await problem("auto-commit-in-transactional-loop").waitFor({ state: "detached" });
  console.log("ok: a quick fix clears the finding without a save");

  await show("fixed-transactional-id-with-replicas", "transaction-id-prefix");
  await chooseQuickFix(page, /Suppress/);
  await code("TODO").waitFor();
  await page.keyboard.type("standby");
  await code(/^\s{6}#\seoslint:ignore\[fixed-transactional-id-with-replicas]\sstandby$/).waitFor();
  await page.locator(".squiggly-error").waitFor({ state: "detached" });
  console.log("ok: a suppression, with the reason typed over its placeholder");
}

async function main() {
  const codeServer = program("code-server", "CODE_SERVER");
  const env = {
    ...process.env,
    EOSLINT_CACHE: path.join(scratch, "cache"),
    // An empty gallery keeps VS Code from asking any marketplace.
    EXTENSIONS_GALLERY: "{}",
    // conda-forge's launcher takes the first Node.js on the PATH, but needs the one beside it.
    PATH: [path.dirname(codeServer), process.env.PATH].join(path.delimiter),
  };
  const vsix = process.env.EOSLINT_VSIX ?? "eoslint.vsix";
  prepare();
  execFileSync(codeServer, [...folders, "--install-extension", vsix], { env });
  const local = ["--auth", "none", "--bind-addr", "127.0.0.1:0"];
  const offline = ["--disable-telemetry", "--disable-update-check"];
  const server = spawn(codeServer, [...folders, ...local, ...offline], {
    env,
    detached: true,
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    const address = await addressIn(server.stdout);
    server.stdout.resume();
    const browser = await chromium.launch({ executablePath: program("chromium", "CHROMIUM") });
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    page.setDefaultTimeout(PATIENCE_MS);
    try {
      await page.route(
        (url) => url.hostname !== "127.0.0.1",
        (route) => route.abort(),
      );
      await page.goto(`${address}?folder=${encodeURIComponent(project)}`);
      await tryExtension(page, process.argv[2]);
    } catch (failure) {
      await page.screenshot({ path: "failure.png" });
      printLogs();
      throw failure;
    } finally {
      await browser.close();
    }
  } finally {
    if (server.pid) {
      process.kill(-server.pid);
    }
  }
}

void main().finally(() => {
  fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 10 });
});
