import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { type Host, type Settings, serverCommand } from "../src/serverCommand";

const defaults: Settings = { path: "", javaHome: "", javaOptions: [] };
const linux: Host = { platform: "linux", env: {}, extensionFolder: "/ext", workspaceFolder: "/app" };
const windows: Host = {
  platform: "win32",
  env: {},
  extensionFolder: "C:\\ext",
  workspaceFolder: "C:\\my app",
};

void test("runs the bundled jar outside the workspace by default", () => {
  const { command, args, options } = serverCommand(defaults, linux);

  assert.equal(command, "java");
  assert.deepEqual(args.slice(-3), ["-jar", "/ext/dist/eoslint.jar", "lsp"]);
  assert.equal(options.cwd, "/ext");
});

void test("prefers the Java of the settings to JAVA_HOME", () => {
  const host = { ...linux, env: { JAVA_HOME: "/jdk8" } };

  assert.equal(serverCommand(defaults, host).command, "/jdk8/bin/java");
  assert.equal(serverCommand({ ...defaults, javaHome: "/jdk21" }, host).command, "/jdk21/bin/java");
});

void test("uses the fast compiler, unless a later option of the user says otherwise", () => {
  const { args } = serverCommand({ ...defaults, javaOptions: ["-XX:TieredStopAtLevel=4"] }, linux);

  assert.deepEqual(
    args.filter((arg) => arg.includes("Tiered")),
    ["-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4"],
  );
});

void test("finds a relative jar in the workspace", () => {
  const { args } = serverCommand({ ...defaults, path: "my.jar", javaOptions: ["-Xmx2g"] }, linux);

  assert.deepEqual(args.slice(-4), ["-Xmx2g", "-jar", "/app/my.jar", "lsp"]);
});

for (const name of ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"]) {
  void test(`starts Java without output under a collector and a log in ${name}`, () => {
    const value = "-XX:+UseG1GC -Xlog:gc -XX:+PrintGCDetails -XX:+PrintCommandLineFlags";
    const host = { ...linux, env: { ...process.env, [name]: value } };
    const { command, args, options } = serverCommand(defaults, host);

    const version = [...args.slice(0, args.indexOf("-jar")), "-version"];
    const java = spawnSync(command, version, { env: options.env, encoding: "utf8" });

    assert.equal(java.stdout, "");
    assert.equal(java.status, 0);
  });
}

void test("passes Java and its options to a launcher on the PATH", () => {
  const settings = { path: "eoslint", javaHome: "/jdk21", javaOptions: ["-Xmx2g", "-Xss4m"] };
  const { command, options } = serverCommand(settings, linux);

  assert.equal(command, "eoslint");
  assert.deepEqual(options.env, { JAVA_HOME: "/jdk21", EOSLINT_JAVA_OPTIONS: "-Xmx2g -Xss4m" });
});

void test("quotes the path of a batch file for the shell of Windows", () => {
  const { command, options } = serverCommand({ ...defaults, path: "bin\\eoslint.cmd" }, windows);

  assert.equal(command, '"C:\\my app\\bin\\eoslint.cmd"');
  assert.equal(options.shell, true);
});
