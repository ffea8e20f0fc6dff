"""Downloads the official releases of programs, which takes less time than to build them."""

import hashlib
import os
import platform
import shutil
import ssl
import sys
import tarfile
import tempfile
from pathlib import Path
from typing import IO

import httpx

from devcluster.programs.pins import Bundle
from devcluster.system.progress import Reporter, Transfer

# In seconds. A firewall that drops packets must not delay the other sources for long.
_TIMEOUT = httpx.Timeout(20, connect=5)
_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}


def downloads_are_on() -> bool:
    """Whether official releases may be downloaded. make turns that on, and CI turns it off."""
    return os.environ.get("COUNTERSIGN_DOWNLOAD") == "1"


def download(bundle: Bundle, target: Path, reporter: Reporter) -> bool:
    """Download a bundle's programs into the folder `target`, or return False: build them.

    This needs COUNTERSIGN_DOWNLOAD=1, and a release for this platform in the bundle's `checksums`.
    """
    releases = _releases(bundle)
    if not downloads_are_on() or not releases:
        return False
    reporter.say(f"Downloading {bundle.title} (COUNTERSIGN_DOWNLOAD=0 builds it instead)")
    try:
        for url, checksum in releases.items():
            with tempfile.NamedTemporaryFile(dir=target) as file:
                _fetch(url, checksum, file, reporter)
                _unpack(url, file, bundle, target)
        for program in bundle.programs:
            (target / program).chmod(0o755)
    except (httpx.HTTPError, OSError, tarfile.TarError) as error:
        reporter.say(f"It could not be downloaded: {str(error) or type(error).__name__}")
        return False
    return True


def _releases(bundle: Bundle) -> dict[str, str]:
    """The checksums of a bundle's releases for this platform, by URL."""
    file = bundle.folder / "checksums"
    if not file.is_file():
        return {}
    machine = f"{sys.platform}-{_ARCHITECTURES.get(platform.machine())}"
    lines = [line.split() for line in file.read_text().splitlines() if line[:1] != "#"]
    return {url: checksum for checksum, url in lines if machine in url}


def _client() -> httpx.Client:
    """A client that trusts the machine's own certificates, as every other program here does."""
    return httpx.Client(
        verify=ssl.create_default_context(),
        headers={"Accept-Encoding": "identity"},  # The checksum is for the unencoded file.
        timeout=_TIMEOUT,
    )


def _fetch(url: str, checksum: str, file: IO[bytes], reporter: Reporter) -> None:
    """Download a release. Raises OSError if it has another checksum."""
    digest = hashlib.new(f"sha{len(checksum) * 4}")  # Four bits for each character.
    with _client() as client, client.stream("GET", url, follow_redirects=True) as response:
        response.raise_for_status()
        size = int(response.headers.get("Content-Length", 0))
        transfer = Transfer(url.rpartition("/")[2], size)
        for chunk in response.iter_raw():
            digest.update(chunk)
            transfer.received += file.write(chunk)
            reporter.update(transfer)
    if digest.hexdigest() != checksum:
        raise OSError(f"{url} does not have the checksum of the release")
    transfer.finished = True
    reporter.update(transfer)


def _unpack(url: str, file: IO[bytes], bundle: Bundle, target: Path) -> None:
    """Copy the bundle's programs out of a release, which is an archive or a program itself."""
    file.seek(0)
    if not url.endswith(".tar.gz"):
        _copy(file, target / url.rpartition("/")[2].partition("-")[0])
        return
    with tarfile.open(fileobj=file) as archive:
        for member in archive:
            program = member.name.rpartition("/")[2]
            if program in bundle.programs and (source := archive.extractfile(member)):
                _copy(source, target / program)


def _copy(source: IO[bytes], target: Path) -> None:
    with target.open("wb") as output:
        shutil.copyfileobj(source, output)
