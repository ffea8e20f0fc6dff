"""PostgreSQL as providers offer it: with TLS and passwords, and behind PgBouncer."""

import asyncio
import os
import socket
import ssl
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import quote, urlsplit

import pytest

from countersign.errors import StoreError
from countersign.stores.search import Query
from tests.support.for_each import for_each
from tests.support.objects.store_records import entry
from tests.support.services.databases import Server, migrated, opened
from tests.support.services.pooler import PGBOUNCER, pooled

pytestmark = pytest.mark.skipif(PGBOUNCER is None, reason="apt install pgbouncer")
NEON = "ep-cool-darkness-123456-pooler.eu-central-1.aws.neon.tech"
RDS = "knowledge.c9akciq32.eu-central-1.rds.amazonaws.com"
PASSWORD = "s3cret#1?/"
LOGIN = f"hosted:{quote(PASSWORD, safe='')}"


@pytest.fixture(scope="module")
def provider(server: Server) -> Iterator[tuple[int, Path]]:
    """The port and the certificate of the only server, which has every host name."""
    asyncio.run(server.execute("CREATE ROLE hosted SUPERUSER LOGIN"))
    name = server.create()
    migrated(server.url(name))
    asyncio.run(server.execute(f"ALTER DATABASE {name} RENAME TO knowledge"))
    sockets = Path(urlsplit(server.url(name)).query.partition("host=")[2])
    with pooled(sockets, ("hosted", PASSWORD), [NEON, RDS]) as found:
        yield found
    server.drop("knowledge")
    asyncio.run(server.execute("DROP ROLE hosted"))


@pytest.fixture(autouse=True)
def certificate(monkeypatch: pytest.MonkeyPatch, provider: tuple[int, Path]) -> Path:
    """The provider's certificate, which this machine trusts. All names and ports lead there."""
    port, certificate = provider
    monkeypatch.setenv("PGHOSTADDR", "127.0.0.1")
    monkeypatch.setenv("PGPORT", str(port))
    trusted = ssl.get_default_verify_paths()._replace(cafile=str(certificate))
    monkeypatch.setattr(ssl, "get_default_verify_paths", lambda: trusted)
    return certificate


COPIED = {
    "Neon": f"postgresql://{LOGIN}@{NEON}/knowledge?sslmode=require&channel_binding=prefer",
    "Supabase": f"postgresql://{LOGIN}@aws-0-eu.pooler.supabase.com/knowledge?pgbouncer=true",
    "for Prisma": f"postgresql://{LOGIN}@{NEON}/knowledge?connection_limit=1&pool_timeout=20",
    "Heroku": f"postgres://{LOGIN}@ec2-52-0-0-1.compute-1.amazonaws.com/knowledge",
    "RDS": f"postgresql://{LOGIN}@{RDS}/knowledge?sslmode=verify-full&sslrootcert=CERTIFICATE",
    "Azure": f"postgres://{LOGIN}@kb.postgres.database.azure.com/knowledge?sslmode=require",
    "for SQLAlchemy": f"postgresql+asyncpg://{LOGIN}@kb.db.ondigitalocean.com/knowledge",
    "the machine's authorities": f"postgresql://{LOGIN}@{NEON}/knowledge?sslrootcert=system",
    "a bad network": f"postgresql://{LOGIN}@{NEON}/knowledge?connect_timeout=10&keepalives=1"
    "&keepalives_idle=30&keepalives_interval=10&keepalives_count=3&tcp_user_timeout=9000",
    "others": f"postgresql://{LOGIN}@{NEON}/knowledge?gssencmode=disable&hostaddr=127.0.0.1"
    "&target_session_attrs=read-write&application_name=kb",
    "a password as it is": f"postgresql://hosted:s3cret#1?%2F@{NEON}/knowledge",
}


@for_each("provider", COPIED)
async def test_urls_of_providers_work_as_they_are_copied(provider: str, certificate: Path) -> None:
    url = COPIED[provider].replace("CERTIFICATE", str(certificate))
    async with opened(url, migrate=False) as store:
        await store.latest(1)


UNSAFE = {
    "another host's certificate": ("wrong.example/knowledge?sslrootcert=system", "does not match"),
    "an unknown authority": (f"{NEON}/knowledge?sslmode=verify-full&sslrootcert=OTHER", "verify"),
    "less than was asked for": (f"{NEON}/knowledge?sslmode=require&sslrootcert=system", "weak"),
    "no encryption": (f"{NEON}/knowledge?sslmode=disable", "SSL required"),
    "a wrong password": (f"{NEON}/knowledge?password=no", "authentication failed"),
}


@for_each("what", UNSAFE)
async def test_no_connection_is_less_secure_than_its_url_specifies(what: str) -> None:
    place, why = UNSAFE[what]
    url = f"postgresql://{LOGIN}@{place}".replace("OTHER", "/etc/ssl/certs/ca-certificates.crt")
    async with opened(url, migrate=False) as store:
        with pytest.raises(StoreError, match=why) as caught:
            await store.latest(1)
        assert "s3cret" not in str(caught.value)


async def test_idle_connections_are_kept_alive_more_often_than_load_balancers_forget_them() -> None:
    url = f"postgresql://{LOGIN}@{NEON}/knowledge"
    async with opened(url) as store, store._engine.connect() as connection:
        raw = await connection.get_raw_connection()
        with socket.socket(fileno=os.dup(raw.driver_connection.fileno())) as used:
            assert used.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE)
            assert used.getsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE) < 240


async def test_a_pooler_may_use_another_connection_for_each_transaction() -> None:
    async with opened(f"postgresql://{LOGIN}@{NEON}/knowledge") as store:
        for start in range(0, 80, 8):
            some = [entry(number, title=f"latency{number}") for number in range(start, start + 8)]
            await asyncio.gather(*map(store.save, some))
            found = await asyncio.gather(*(store.search(Query(each.title)) for each in some))
            assert [each[0] for each in found] == some
