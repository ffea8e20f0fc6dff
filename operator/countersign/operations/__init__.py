"""The operations: one file for each, or for two opposite ones, with everything about it.

To add an operation, add a file with a class that is marked ``@register`` and inherits from

- ``PatchOperation``, if its parameters determine a patch (scale, restart, set an image), or
  ``SwitchOperation``, if that sets one boolean (pause, cordon);
- ``DryRunOperation``, if the requester writes the change, and a dry run shows its effect;
- ``DeleteOperation``, if it deletes an object;
- ``StatusCommand``, if a controller takes it as a command in the object's status;
- ``Operation`` in all other cases (run a Job, run a command).

Shared code is in subpackages: ``model`` defines operations and plans, ``bases`` has the base
classes above, ``impact`` assesses risk and blast radius, ``objects`` reads and compares manifests,
and ``holds`` decides which fields a hold keeps.
"""

import re
from collections.abc import Iterator, MutableMapping
from functools import cache
from importlib import import_module
from pkgutil import iter_modules


class Registry[Type: type](MutableMapping[str, Type]):
    """The classes of operations by their names. It imports their modules only when it has to.

    Most are in the module of their name: ``SetEnv`` in ``set_env``.
    """

    def __init__(self) -> None:
        self._classes: dict[str, Type] = {}

    def __getitem__(self, name: str) -> Type:
        if name not in self._classes:
            module = re.sub(r"(?<=.)(?=[A-Z])", "_", name).lower()
            if module in _modules():
                import_module(f"{__name__}.{module}")
        if name not in self._classes:
            _import_all()
        return self._classes[name]

    def __setitem__(self, name: str, value: Type) -> None:
        self._classes[name] = value

    def __delitem__(self, name: str) -> None:
        del self._classes[name]

    def __iter__(self) -> Iterator[str]:
        """Iterate over the names of all operations, sorted by module and not by import order."""
        _import_all()
        return iter(sorted(self._classes, key=lambda name: self._classes[name].__module__))

    def __len__(self) -> int:
        _import_all()
        return len(self._classes)


@cache
def _modules() -> tuple[str, ...]:
    return tuple(module.name for module in iter_modules(__path__) if not module.ispkg)


@cache
def _import_all() -> None:
    for module in _modules():
        import_module(f"{__name__}.{module}")
