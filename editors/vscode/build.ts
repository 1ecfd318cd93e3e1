// Fills dist/ with all that the .vsix ships: the bundle, the server's jar and the licenses.
import fs from "node:fs";
import path from "node:path";
import { buildSync } from "esbuild";

const jar = process.env.EOSLINT_JAR ?? "../../cli/target/eoslint.jar";
if (!fs.existsSync(jar)) {
  throw new Error(`There is no '${jar}'. Build it with 'mvn package', or set EOSLINT_JAR.`);
}

fs.rmSync("dist", { recursive: true, force: true });
buildSync({
  entryPoints: ["src/extension.ts"],
  outfile: "dist/extension.js",
  bundle: true,
  external: ["vscode"],
  platform: "node",
  // The extension runs on the Node.js of VS Code, which is 20 in the oldest supported release.
  target: "node20",
  minify: true,
});
fs.copyFileSync(jar, "dist/eoslint.jar");
fs.copyFileSync("../../LICENSE", "LICENSE");

// Not esbuild's list of inputs, which lacks what a package has bundled itself, as minimatch does.
const { packages } = JSON.parse(fs.readFileSync("package-lock.json", "utf8")) as {
  packages: Record<string, { dev?: boolean }>;
};
const bundled = Object.keys(packages).filter((folder) => folder !== "" && !packages[folder]?.dev);
const preface =
  "eoslint.jar holds the full licenses of its libraries in META-INF/licenses.\n" +
  "extension.js contains the npm packages below.";
fs.writeFileSync("dist/THIRD-PARTY.txt", [preface, ...bundled.map(licenseOf)].join("\n\n"));

function licenseOf(folder: string): string {
  const files = fs.readdirSync(folder).sort();
  const licenses = files.filter((name) => /^licen[cs]e/i.test(name));
  if (licenses.length === 0) {
    throw new Error(`'${folder}' has no license file.`);
  }
  const notices = files.filter((name) => /^(third-?party-?)?notice/i.test(name));
  const texts = [...licenses, ...notices].map((name) => fs.readFileSync(path.join(folder, name), "utf8"));
  return [`== ${folder.replace(/^.*node_modules\//, "")}`, ...texts].join("\n\n");
}
