"""``python -m benchmarks.archive``: what months of use leave in etcd, with the real archive.

Each simulated day has copies of a change and of a listed command that were executed here. They are
written directly into the temporary cluster's etcd, which is far faster than through admission. The
last day is today, so an earlier day's archive runs with correspondingly longer ages.
"""

import csv
import io
import json
import subprocess
import sys
import time
import uuid
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Annotated, Any

import typer

from benchmarks.etcd import Etcd
from devcluster import Cluster, Options, start

JsonObject = dict[str, Any]
CHANGES, COMMANDS, SCALE = 10, 100, 10
"""The requests of a day, and how many times larger the full load is."""
COMMAND_DAYS, OTHER_DAYS = 7, 90
NAMESPACE = "bench"
_HERE = f"--namespace={NAMESPACE}"
_COMMAND = ("seq", "-s,", "1040")
"""It prints 4 KB."""


@dataclass
class Load:
    """Writes the days, and remembers the UIDs of all changes and commands."""

    etcd: Etcd
    change: JsonObject
    command: JsonObject
    uids: dict[str, set[str]] = field(default_factory=lambda: {"change": set(), "command": set()})

    def write(self, day: date) -> None:
        kinds = (("change", self.change, CHANGES), ("command", self.command, COMMANDS))
        for kind, original, number in kinds:
            dated = json.dumps(original, separators=(",", ":"))
            dated = dated.replace(original["status"]["completedOn"], day.isoformat())
            metadata, copies = original["metadata"], {}
            for uid in (str(uuid.uuid4()) for _ in range(number)):
                name = f"{kind}-{uid[:13]}"
                copies[name] = dated.replace(metadata["uid"], uid).replace(metadata["name"], name)
                self.uids[kind].add(uid)
            self.etcd.put(copies)


def main(
    *,
    days: Annotated[int, typer.Option(min=1, help="How many days to simulate.")] = 120,
    step: Annotated[int, typer.Option(min=1, help="The days between two archive runs.")] = 15,
) -> None:
    """Print the size of the requests in etcd over time, and check the archive and the export."""
    with start(Options(commands=True)) as cluster, TemporaryDirectory() as folder:
        etcd, file = Etcd(cluster, NAMESPACE), Path(folder) / "requests.jsonl"
        today = datetime.now(UTC).date()
        load, kills = Load(etcd, *_originals(cluster, etcd)), 0
        print("day  requests     MB  MB at full load", flush=True)
        for day in range(1, days + 1):
            load.write(today - timedelta(days=days - day))
            if day % step == 0 or day == days:
                kills += _archive(cluster, file, days_ago=days - day)
                stored = etcd.requests()
                size = sum(map(len, stored.values())) / 1e6
                print(f"{day:3} {len(stored):9} {size:6.1f} {size * SCALE:16.0f}", flush=True)
        print(f"Runs that were killed after their first copies, and repeated: {kills}")
        _check_archive(load, file)
        _check_export(cluster, load, file)


def _originals(cluster: Cluster, etcd: Etcd) -> tuple[JsonObject, JsonObject]:
    """Execute a change and a listed command, and take them out of etcd."""
    operator = cluster.start_operator()
    cluster.kubectl("create", "namespace", NAMESPACE)
    cluster.kubectl("create", "deployment", "web", "--image=web:1", _HERE)
    cluster.kubectl("countersign", "setup", _HERE, "--allow=exec,rollouts")
    policy = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalPolicy"}
    rules = {"metadata": {"name": "bench"}, "spec": {"require": {"approvedCommands": [_COMMAND]}}}
    cluster.kubectl("create", "-f", "-", input=json.dumps(policy | rules))
    cluster.kubectl("rollout", "status", "deployment/web", _HERE)
    cluster.kubectl("countersign", "exec", "deploy/web", _HERE, "--", *_COMMAND)
    action = "kubectl set image deployment/web web=web:2"
    cluster.kubectl("countersign", "propose", action, _HERE, "--name=the-change", "--context=agent")
    cluster.kubectl("countersign", "approve", "the-change", "-y", _HERE, "--context=alice")
    complete = "--for=jsonpath={.status.completedOn}"
    cluster.kubectl("wait", "approvals", "--all", complete, "--timeout=120s", _HERE)
    operator.terminate()
    stored = etcd.requests()
    change, [command] = stored.pop("the-change"), stored.values()
    print(f"A change has {len(change)} bytes, and a listed command {len(command)}.")
    cluster.kubectl("delete", "approvals", "--all", _HERE)
    return json.loads(change), json.loads(command)


def _archive(cluster: Cluster, file: Path, *, days_ago: int) -> bool:
    """Start the archive, kill it once its file grows, and run it again. True if it was killed."""
    command = [
        *(sys.executable, "-m", "countersign", "archive", f"--to={file}"),
        f"--commands-older-than={COMMAND_DAYS + days_ago}d",
        f"--older-than={OTHER_DAYS + days_ago}d",
    ]
    file.touch()
    size = file.stat().st_size
    with subprocess.Popen(command, env=cluster.env, stdout=subprocess.DEVNULL) as process:
        while process.poll() is None and file.stat().st_size == size:
            time.sleep(0.01)
        # Different delays hit the copying, the report and the deletions.
        time.sleep(days_ago % 4 * 0.4)
        process.kill()
    subprocess.run(command, env=cluster.env, stdout=subprocess.DEVNULL, check=True)
    return process.returncode < 0


def _uids(requests: Sequence[bytes]) -> list[str]:
    return [json.loads(each)["metadata"]["uid"] for each in requests]


def _check_archive(load: Load, file: Path) -> None:
    archived = _uids(file.read_bytes().splitlines())
    left = _uids([*load.etcd.requests().values()])
    if Counter([*archived, *left]) != Counter(load.uids["change"] | load.uids["command"]):
        raise SystemExit("A request is missing, or exists twice.")
    print(f"Each request exists once: {len(archived)} in the archive, and {len(left)} in etcd.")


def _check_export(cluster: Cluster, load: Load, file: Path) -> None:
    export = ("countersign", "history", "-A", "-o", "csv")
    text = cluster.kubectl(*export, f"--archive={file}", timeout=None).stdout
    uids = Counter(row["UID"] for row in csv.DictReader(io.StringIO(text, newline="")))
    changes, commands = load.uids["change"], load.uids["command"]
    if uids != Counter(changes | commands):
        raise SystemExit("The export lacks a request, or has one twice.")
    print(f"The export has all {len(changes)} changes and {len(commands)} commands.")
    without = cluster.kubectl(*export, check=False, timeout=None)
    print(f"Without the archive, it exits with status {without.returncode}: {without.stderr}")


if __name__ == "__main__":
    typer.run(main)
