import * as vscode from "vscode";
import { LanguageClient } from "vscode-languageclient/node";
import { serverCommand } from "./serverCommand";

/** By name, since other extensions give these files language ids of their own. */
const FILE_PATTERNS = [
  "*.java", "*.kt", "*.gradle.kts", "*.scala", "*.groovy", "*.gradle", "*.versions.toml",
  "*.avsc", "*.avdl", "*.proto",
  "*.properties", "spring.factories", "*.AutoConfiguration.imports", "*.yml", "*.yaml", "*.json",
  "*.xml", "*.conf", "*.hocon", "*.cfg", "*.config", "*.props", ".env", ".env.*", "*.env", "*.sh",
  "*.bash", "*.sql", "*.cql", "*.lua",
  "Dockerfile*", "dockerfile*", "*.Dockerfile", "*.dockerfile", "Containerfile*",
  "containerfile*", "*.Containerfile", "*.containerfile",
];

let client: LanguageClient | undefined;

/** Starts and stops happen one after the other, so that no server is left behind. */
let transitions = Promise.resolve();

export function activate(context: vscode.ExtensionContext): Promise<void> {
  const log = vscode.window.createOutputChannel("eoslint", { log: true });
  const restart = () => (transitions = transitions.then(stop).then(() => start(context, log)));
  context.subscriptions.push(
    log,
    vscode.commands.registerCommand("eoslint.restart", restart),
    // Granting trust counts too, since it brings the restricted settings into force.
    vscode.workspace.onDidChangeConfiguration((change) => {
      if (change.affectsConfiguration("eoslint")) {
        void restart();
      }
    }),
  );
  return restart();
}

export function deactivate(): Promise<void> {
  return transitions.then(stop);
}

async function start(context: vscode.ExtensionContext, log: vscode.LogOutputChannel) {
  const settings = vscode.workspace.getConfiguration("eoslint");
  if (!settings.get<boolean>("enable", true)) {
    return;
  }
  try {
    const command = serverCommand(
      {
        path: settings.get("path", ""),
        javaHome: settings.get("javaHome", ""),
        javaOptions: settings.get<string[]>("javaOptions", []),
      },
      {
        platform: process.platform,
        env: process.env,
        extensionFolder: context.extensionPath,
        workspaceFolder: vscode.workspace.isTrusted
          ? vscode.workspace.workspaceFolders?.[0]?.uri.fsPath
          : undefined,
      },
    );
    client = new LanguageClient("eoslint", "eoslint", command, {
      documentSelector: FILE_PATTERNS.map((name) => ({ scheme: "file", pattern: `**/${name}` })),
      outputChannel: log,
    });
    await client.start();
  } catch (failure) {
    log.error(String(failure));
    void vscode.window.showErrorMessage(
      "eoslint did not start. It needs Java 25 or newer: check the settings eoslint.javaHome and " +
        "eoslint.path, and eoslint's log in the Output view.",
    );
  }
}

async function stop() {
  const running = client;
  client = undefined;
  // It rejects if the server never started or does not answer; the client then ends the process.
  await running?.dispose().catch(() => undefined);
}
