import path from "node:path";

/** The user's `eoslint.*` settings; an empty string means "not set". */
export interface Settings {
  readonly path: string;
  readonly javaHome: string;
  readonly javaOptions: readonly string[];
}

export interface Host {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
  readonly extensionFolder: string;
  readonly workspaceFolder: string | undefined;
}

export interface ServerCommand {
  readonly command: string;
  readonly args: string[];
  readonly options: { cwd: string; env: NodeJS.ProcessEnv; shell: boolean };
}

const NO_GC_LOG = ["-XX:-PrintGC", "-XX:-PrintGCDetails"];

/**
 * Java's own log would go to standard output, which belongs to the protocol. No collector is named,
 * since Java does not start if the user's options name another.
 */
const JAVA_OPTIONS = ["-Xlog:disable", ...NO_GC_LOG, "-XX:+DisplayVMOutputToStderr"];

/** As in the launchers: the optimizing compiler costs more time than it saves. */
const FAST_COMPILER = "-XX:TieredStopAtLevel=1";

/**
 * Java warns of options such as -Xloggc in two variables before it reads the command line, and reads
 * the third after it.
 */
function withoutJavaLog(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const quiet = { ...env };
  quiet.JAVA_TOOL_OPTIONS &&= `-Xlog:disable ${quiet.JAVA_TOOL_OPTIONS}`;
  quiet.JDK_JAVA_OPTIONS &&= `-Xlog:disable ${quiet.JDK_JAVA_OPTIONS}`;
  quiet._JAVA_OPTIONS &&= [quiet._JAVA_OPTIONS, "-Xlog:all=off", ...NO_GC_LOG].join(" ");
  return quiet;
}

/** Returns how to start `eoslint lsp`. */
export function serverCommand(settings: Settings, host: Host): ServerCommand {
  const paths = host.platform === "win32" ? path.win32 : path.posix;
  const absolute = (file: string) =>
    paths.resolve(host.workspaceFolder ?? host.extensionFolder, file);
  const javaHome = settings.javaHome ? absolute(settings.javaHome) : host.env.JAVA_HOME;
  const program = settings.path || paths.join(host.extensionFolder, "dist", "eoslint.jar");
  // Not the workspace: Windows would prefer a java.exe in the working folder to that on the PATH.
  const cwd = host.extensionFolder;

  if (program.endsWith(".jar")) {
    return {
      command: javaHome ? paths.join(javaHome, "bin", "java") : "java",
      args: [...JAVA_OPTIONS, FAST_COMPILER, ...settings.javaOptions, "-jar", absolute(program), "lsp"],
      options: { cwd, env: withoutJavaLog(host.env), shell: false },
    };
  }

  const env = { ...host.env, JAVA_HOME: javaHome };
  const javaOptions = settings.javaOptions.join(" ");
  const launcher = paths.basename(program) === program ? program : absolute(program);
  // Node runs a batch file only through a shell, and does not quote it.
  const shell = host.platform === "win32";
  return {
    command: shell && launcher !== paths.basename(launcher) ? `"${launcher}"` : launcher,
    args: ["lsp"],
    options: { cwd, env: javaOptions ? { ...env, EOSLINT_JAVA_OPTIONS: javaOptions } : env, shell },
  };
}
