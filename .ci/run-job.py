"""Runs the script of our GitHub action, GitLab job or pre-commit hook in the current folder, in place of a runner.

Usage: run-job.py github|gitlab|hook FILE [INPUT=VALUE...]
"""

import os
import re
import sys
from pathlib import Path

import yaml


def github(file, given):
    action = yaml.safe_load(file.read_text())
    inputs = {name: spec.get("default", "") for name, spec in action["inputs"].items()} | given
    (step,) = action["runs"]["steps"]
    variables = {
        name: re.sub(r"\$\{\{ inputs\.(\S+) }}", lambda use: inputs[use[1]], value)
        for name, value in step["env"].items()
    }
    return step["run"], variables | {"GITHUB_ACTION_PATH": str(file.parent)}


def gitlab(file, given):
    job = yaml.safe_load(file.read_text())["eoslint"]
    return "\n".join(job["script"]), job["variables"] | given


def hook(file, given):
    (installed,) = (each for each in yaml.safe_load(file.read_text()) if each["language"] == "system")
    return installed["entry"], given


def main(server, file, *assignments):
    read = {"github": github, "gitlab": gitlab, "hook": hook}[server]
    script, variables = read(Path(file), dict(each.split("=", 1) for each in assignments))
    os.execvpe("bash", ["bash", "-eo", "pipefail", "-c", script], os.environ | variables)


if __name__ == "__main__":
    main(*sys.argv[1:])
