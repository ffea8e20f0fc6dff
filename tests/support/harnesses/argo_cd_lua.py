"""Runs our scripts for Argo CD in a real Lua without its string library."""

from pathlib import Path
from typing import Any

from lupa.lua51 import LuaRuntime, lua_type

FOLDER = Path(__file__).parents[3] / "manifests" / "argocd"
# All that Argo CD opens is the base and the table library (and two functions of os).
LEAST = """
getmetatable("").__index = nil
for name in pairs(_G) do
  local kept = {_G = 1, assert = 1, error = 1, ipairs = 1, next = 1, pairs = 1, pcall = 1, select = 1,
    table = 1, tonumber = 1, tostring = 1, type = 1, unpack = 1, rawget = 1, rawset = 1}
  if not kept[name] then _G[name] = nil end
end
"""


def run(script: str, request: dict[str, Any]) -> dict[str, Any]:
    """What a script returns for an object."""
    lua = LuaRuntime()
    lua.execute(LEAST)
    lua.globals()["obj"] = lua.table_from(request, recursive=True)
    answer = _plain(lua.execute((FOLDER / script).read_text()))
    assert isinstance(answer, dict)
    return answer


def _plain(value: Any) -> Any:
    if lua_type(value) != "table":
        return value
    return {key: _plain(each) for key, each in value.items()}
