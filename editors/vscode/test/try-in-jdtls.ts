// Tries the Maven plugin in m2e, Eclipse's Maven support, as the Java language server jdtls embeds it.
// Usage: npm run try-jdtls -- PROJECT SETTINGS_XML WORKSPACE JDTLS_COMMAND...
// .ci/suites/editors prepares the project: the tutorial's service, with all its downloads.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import {
  FileChangeType,
  type MessageConnection,
  type PublishDiagnosticsParams,
  createMessageConnection,
} from "vscode-languageserver-protocol/node";

/** Only ends a hang. */
const PATIENCE_MS = 400_000;
const BUILD_SUCCEEDED = 1;
/** The text of a marker ends with its rule. */
const RULE = /(?<= \[)[a-z]+(?:-[a-z]+)+(?=\])/g;
const AUTO_COMMIT = "auto-commit-in-transactional-loop";
const EFFECT = "external-effect-in-transaction";
const FIXED_ID = "hardcoded-transactional-id";
const UNCOMMITTED = "pipeline-reads-uncommitted";
// These two are infos on the container's defaults, which Eclipse shows as warnings.
const FENCED = "abort-without-rewind";
const SKIPPED = "failure-skipped-then-committed";

const [project = "", mavenSettings = "", workspace = "", program = "", ...options] = process.argv.slice(2);
/** What the server has last published for each file name. */
const published = new Map<string, string[]>();

function notePublished({ uri, diagnostics }: PublishDiagnosticsParams) {
  const problems = diagnostics.map(({ range, message }) => {
    const text = typeof message === "string" ? message : message.value;
    return `${String(range.start.line + 1)} ${text.match(RULE)?.[0] ?? text}`;
  });
  published.set(path.basename(uri), problems.sort());
}

async function initialize(server: MessageConnection) {
  const ready = new Promise<void>((resolve) => {
    server.onNotification("language/status", ({ type }: { type: string }) => {
      if (type === "ServiceReady") {
        resolve();
      }
    });
  });
  server.onNotification("textDocument/publishDiagnostics", notePublished);
  server.onRequest(() => null);
  server.listen();
  const java = {
    // The test starts each build, to know when it has ended.
    autobuild: { enabled: false },
    configuration: { maven: { userSettings: mavenSettings } },
    import: { gradle: { enabled: false }, maven: { offline: { enabled: true } } },
  };
  await server.sendRequest("initialize", {
    processId: process.pid,
    rootUri: pathToFileURL(project).href,
    capabilities: {},
    initializationOptions: { settings: { java } },
  });
  await server.sendNotification("initialized", {});
  await ready;
}

async function inServer(work: (server: MessageConnection) => Promise<void>) {
  const child = spawn(program, [...options, "-data", workspace], {
    stdio: ["pipe", "pipe", "inherit"],
    timeout: PATIENCE_MS,
  });
  const ended = once(child, "exit");
  const server = createMessageConnection(child.stdout, child.stdin);
  try {
    await Promise.race([
      initialize(server).then(() => work(server)).then(() => server.sendRequest("shutdown")),
      ended.then(() => assert.fail("jdtls has died or timed out before the markers were as expected.")),
    ]);
    await server.sendNotification("exit");
    await ended;
  } finally {
    child.kill();
  }
}

/** Builds incrementally, as Eclipse does after a save. jdtls notices edits and publishes markers with a delay. */
async function buildUntil(server: MessageConnection, isDone: (hasErrors: boolean) => boolean) {
  while (!isDone((await server.sendRequest<number>("java/buildWorkspace", false)) !== BUILD_SUCCEEDED)) {
    await setTimeout(1000);
  }
}

async function editSettings(server: MessageConnection, from: string, to: string) {
  const file = path.join(project, "src/main/resources/application.yml");
  fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace(from, to));
  await server.sendNotification("workspace/didChangeWatchedFiles", {
    changes: [{ uri: pathToFileURL(file).href, type: FileChangeType.Changed }],
  });
}

/** jdtls does not publish all markers of YAML files, but Eclipse stores them when it ends. */
function storedRules(): string[] {
  const store = ".metadata/.plugins/org.eclipse.core.resources/.projects/billing/.markers";
  return [...(fs.readFileSync(path.join(workspace, store), "latin1").match(RULE) ?? [])].sort();
}

async function main() {
  await inServer((server) => buildUntil(server, () => published.has("OrderListener.java")));
  assert.deepEqual(published.get("pom.xml") ?? [], []);
  assert.deepEqual(published.get("OrderListener.java"), [
    `22 ${FENCED}`,
    `22 ${SKIPPED}`,
    `22 ${UNCOMMITTED}`,
    `31 ${EFFECT}`,
    `36 ${EFFECT}`,
  ]);
  assert.deepEqual(storedRules(), [FENCED, AUTO_COMMIT, EFFECT, EFFECT, SKIPPED, FIXED_ID, UNCOMMITTED]);
  console.log("ok: seven markers after the import");

  await inServer(async (server) => {
    await editSettings(server, "enable-auto-commit: true", "enable-auto-commit: false");
    await buildUntil(server, (hasErrors) => !hasErrors);
    await editSettings(server, "auto-offset-reset: earliest", "$&\n      isolation-level: read_committed");
    await buildUntil(server, () => published.get("OrderListener.java")?.length === 4);
  });
  assert.deepEqual(storedRules(), [FENCED, EFFECT, EFFECT, SKIPPED, FIXED_ID]);
  console.log("ok: each fix removes its marker, also after a restart");
}

void main();
