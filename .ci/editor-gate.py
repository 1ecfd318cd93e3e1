"""Opens the current folder in the language server, and exits with 1 if it shows an error or a warning.

Usage: editor-gate.py LAUNCHER
"""

import json
import subprocess
import sys
from pathlib import Path

WARNING = 2


class Server:
    def __init__(self, launcher):
        self.process = subprocess.Popen([launcher, "lsp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.diagnostics = {}

    def write(self, **message):
        body = json.dumps({"jsonrpc": "2.0"} | message).encode()
        self.process.stdin.write(f"Content-Length: {len(body)}\r\n\r\n".encode() + body)
        self.process.stdin.flush()

    def read(self):
        length = int(self.process.stdout.readline().split(b":")[1])
        self.process.stdout.readline()
        return json.loads(self.process.stdout.read(length))

    def call(self, method, params=None):
        self.write(id=method, method=method, params=params)
        while "method" in (message := self.read()):
            if message["method"] == "textDocument/publishDiagnostics":
                self.diagnostics[message["params"]["uri"]] = message["params"]["diagnostics"]
            elif "id" in message:
                self.write(id=message["id"], result=None)


def main(launcher):
    server = Server(launcher)
    folder = {"uri": Path.cwd().as_uri(), "name": "project"}
    server.call("initialize", {"workspaceFolders": [folder], "capabilities": {}})
    server.write(method="initialized", params={})
    server.call("eoslint/awaitIdle")
    server.call("shutdown")
    server.write(method="exit")
    server.process.wait()
    shown = [(uri, each) for uri, all in server.diagnostics.items() for each in all if each["severity"] <= WARNING]
    for uri, each in shown:
        print(uri, each["code"], each["message"])
    return int(bool(shown))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
