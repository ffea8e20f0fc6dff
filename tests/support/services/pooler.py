"""PgBouncer in front of a PostgreSQL server, as providers offer it: with TLS and a password."""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from devcluster.system.ports import free_port
from tests.support.eventually import eventually
from tests.support.services.certificates import write_certificate

PGBOUNCER = shutil.which("pgbouncer") or shutil.which("pgbouncer", path="/usr/sbin")
_KNOWS_PREPARED_STATEMENTS = 21
"""PgBouncer 1.21 and later, by default."""


@contextmanager
def pooled(
    sockets: Path, login: tuple[str, str], names: Sequence[str]
) -> Iterator[tuple[int, Path]]:
    """The port of a pooler, and its certificate for these host names.

    Each transaction gets any of four connections.
    """
    assert PGBOUNCER is not None
    # Not in pytest's folder, which is closed to other users: PgBouncer does not run as root.
    with tempfile.TemporaryDirectory(prefix="countersign-pgbouncer-") as root:
        folder, port = Path(root), free_port()
        certificate, key, users = (folder / name for name in ("tls.crt", "tls.key", "users"))
        write_certificate(certificate, key, names)
        users.write_text('"{}" "{}"\n'.format(*login))
        settings = {
            "listen_addr": "127.0.0.1",
            "listen_port": port,
            "unix_socket_dir": "",
            "auth_type": "scram-sha-256",
            "auth_file": users,
            "client_tls_sslmode": "require",
            "client_tls_cert_file": certificate,
            "client_tls_key_file": key,
            "pool_mode": "transaction",
            "default_pool_size": 4,
        }
        asked = [PGBOUNCER, "--version"]
        version = subprocess.run(asked, check=True, capture_output=True, text=True).stdout
        minor = re.search(r"PgBouncer 1\.(\d+)", version)
        if minor is not None and int(minor[1]) >= _KNOWS_PREPARED_STATEMENTS:
            settings["max_prepared_statements"] = 0
        lines = [f"{name} = {value}" for name, value in settings.items()]
        config, log = folder / "pgbouncer.ini", folder / "log"
        config.write_text("\n".join([f"[databases]\n* = host={sockets}\n[pgbouncer]", *lines]))
        user = None
        if os.geteuid() == 0:
            user = sockets.owner()
            for each in (folder, *folder.iterdir()):
                shutil.chown(each, user)
        with log.open("wb") as output:
            process = subprocess.Popen([PGBOUNCER, config], stdout=output, stderr=output, user=user)
        try:
            eventually(lambda: "process up" in log.read_text(), what="PgBouncer to start")
            yield port, certificate
        finally:
            process.terminate()
            process.wait()
