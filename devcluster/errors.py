"""The exceptions of this package."""


class DevclusterError(Exception):
    """The base class. Messages are shown to users without a traceback."""


class MissingToolError(DevclusterError):
    """A program (go, kubectl, kind) was not found, or is too old."""


class BuildError(DevclusterError):
    """The control plane could not be built."""


class NotDownloadedError(DevclusterError):
    """Programs could not be downloaded, and the caller did not want them built."""


class StartError(DevclusterError):
    """A process has ended, or did not become ready in time."""


class AddressInUseError(StartError):
    """A process could not start because its port is in use."""


class UnsupportedError(DevclusterError):
    """The cluster does not support what was requested."""


class CommandError(DevclusterError):
    """kubectl has failed. The message contains the command and its output."""
