"""Runs our action, a CI job or the pre-commit hook in the current folder, with only the tools of its runner or image.

Usage: run-job.py github ACTION [INPUT=VALUE...]    the action, after setup-java as in the samples
       run-job.py workflow FILE ACTION [BASE_REF]   a workflow, with this action.yml as eoslint's
       run-job.py gitlab FILE [VARIABLE=VALUE...]
       run-job.py hook FILE [VARIABLE=VALUE...]

A job's FILE is YAML, or a Markdown page with that job. RUNNER_JDK and RUNNER_MAVEN name the folders
of the default JDK and the Maven of GitHub's runner; without them, it has those of this machine.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

Section = dict[str, Any]
Variables = dict[str, str]

# What the scripts can expect of any Ubuntu.
BASE_TOOLS = """awk basename bash cat chmod cksum cp cut dirname env expr find grep gzip head ls mkdir mktemp mv
    readlink rm sed sh sha512sum sleep sort tail tar touch tr uname""".split()

# The further tools, by actions/runner-images, adoptium/containers and carlossg/docker-maven.
MACHINES = {
    "ubuntu-latest": ["curl", "git", "java", "mvn", "unzip", "wget"],
    "eclipse-temurin:25": ["java"],
    "maven:3-eclipse-temurin-25": ["curl", "git", "java", "mvn"],
}

# The inputs that the samples may give, by the action.yml of these releases.
CHECKOUT, SETUP_JAVA = "actions/checkout@v7", "actions/setup-java@v6"
INPUTS = {
    CHECKOUT: {"fetch-depth", "persist-credentials"},
    SETUP_JAVA: {"cache", "distribution", "java-version", "overwrite-settings", "set-default"},
}
EOSLINT = "YOUR-ORG/eoslint@YOUR-TAG"
CHANGED_SINCE = "github.base_ref && format('origin/{0}', github.base_ref)"

JDK = os.environ.get("JAVA_HOME") or str(Path(shutil.which("java")).resolve().parents[1])


class Machine:
    def __init__(self, name: str, folder: Path, jdk: str = JDK, maven: str | None = None):
        self.folder = folder
        self.variables = {
            key: value
            for key, value in os.environ.items()
            if not key.startswith(("JAVA_HOME", "MAVEN_HOME"))
        } | {"PATH": str(folder), "JAVA_HOME": jdk, "CI": "true"}
        own = {"java": f"{jdk}/bin/java", "mvn": maven and f"{maven}/bin/mvn"}
        for tool in BASE_TOOLS + MACHINES[name]:
            self.install(own.get(tool) or tool)

    def install(self, tool: str) -> None:
        if found := shutil.which(tool):
            (self.folder / Path(found).name).symlink_to(Path(found).absolute())

    def run(self, script: str, variables: Variables) -> None:
        shell = [self.folder / "bash", "-eo", "pipefail", "-c", script]
        if code := subprocess.run(shell, env=self.variables | variables, check=False).returncode:
            sys.exit(code)


def runner(name: str, folder: Path) -> Machine:
    return Machine(name, folder, os.environ.get("RUNNER_JDK", JDK), os.environ.get("RUNNER_MAVEN"))


def read(file: str, first_line: str = "") -> Any:
    text = Path(file).read_text()
    if file.endswith(".md"):
        (text,) = re.findall(rf"(?s)```yaml\n({first_line}\n.*?)```", text)
    return yaml.safe_load(text)


def assigned(assignments: tuple[str, ...]) -> Variables:
    return dict(each.split("=", 1) for each in assignments)


def expand(values: Section, expressions: Variables) -> Variables:
    return {
        name: re.sub(r"\$\{\{ (.+?) }}", lambda use: expressions[use[1]], str(value))
        for name, value in values.items()
    }


def run_action(machine: Machine, file: str, given: Variables) -> None:
    action = read(file)
    inputs = {
        f"inputs.{name}": given.get(name, spec.get("default", ""))
        for name, spec in action["inputs"].items()
    }
    if unknown := given.keys() - action["inputs"].keys():
        sys.exit(f"The action has no inputs {sorted(unknown)}.")
    (step,) = action["runs"]["steps"]
    machine.run(step["run"], expand(step["env"], inputs) | {"GITHUB_ACTION_PATH": str(Path(file).parent)})


def set_up_java(machine: Machine, inputs: Section) -> None:
    if inputs.get("set-default", True) or inputs.get("overwrite-settings", True):
        sys.exit("setup-java replaces the Java or the Maven settings of the job.")
    machine.variables[f"JAVA_HOME_{inputs['java-version']}_X64"] = JDK


def github(folder: Path, file: str, *assignments: str) -> None:
    machine, given = runner("ubuntu-latest", folder), assigned(assignments)
    set_up_java(machine, {"java-version": 25, "set-default": False, "overwrite-settings": False})
    if "command" in given:
        machine.install(given["command"])
    run_action(machine, file, given)


def workflow(folder: Path, file: str, action: str, base_ref: str = "") -> None:
    (job,) = read(file, "name: eoslint")["jobs"].values()
    machine = runner(job["runs-on"], folder)
    expressions = {CHANGED_SINCE: base_ref and f"origin/{base_ref}"}
    for step in job["steps"]:
        uses, inputs = step.get("uses"), step.get("with", {})
        if uses is None:
            machine.run(step["run"], expand(step.get("env", {}), expressions))
        elif uses == EOSLINT:
            run_action(machine, action, expand(inputs, expressions))
        elif uses not in INPUTS or inputs.keys() - INPUTS[uses]:
            sys.exit(f"The model does not know {uses} with {sorted(inputs)}.")
        elif uses == SETUP_JAVA:
            set_up_java(machine, inputs)
            expressions[f"steps.{step.get('id')}.outputs.path"] = JDK


def gitlab(folder: Path, file: str, *assignments: str) -> None:
    job = read(file, "eoslint:")["eoslint"]
    variables = job.get("variables", {}) | assigned(assignments)
    Machine(job["image"], folder).run("\n".join(job["script"]), variables)


def hook(_: Path, file: str, *assignments: str) -> None:
    (installed,) = (each for each in read(file) if each["language"] == "system")
    shell = ["bash", "-c", installed["entry"]]
    sys.exit(subprocess.run(shell, env=os.environ | assigned(assignments), check=False).returncode)


if __name__ == "__main__":
    run = {"github": github, "workflow": workflow, "gitlab": gitlab, "hook": hook}[sys.argv[1]]
    with tempfile.TemporaryDirectory() as tools:
        run(Path(tools), *sys.argv[2:])
