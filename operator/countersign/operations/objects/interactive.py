"""Recognizes commands that only start a shell or a console, and then wait for input.

A request has no input, so they would succeed without doing anything. This is not a security
control: a console that is not recognized needs an approval like any other command.
"""

import re
from collections.abc import Sequence
from itertools import dropwhile

SESSION = "Users with the role countersign-shell can open a session themselves, with kubectl exec."
_SHELLS = frozenset({"sh", "bash", "ash", "zsh", "dash", "fish", "ksh", "csh", "tcsh"})
_COMMAND = re.compile(r"-\w*c|--command")
"""The flag of a shell or of ``su`` that a command follows: ``bash -lc``, ``su --command=date``."""
_STATEMENT_FLAGS = {
    **dict.fromkeys(("psql", "gitlab-psql"), r"-\w*[cflV?]|--(command|file|list)"),
    **dict.fromkeys(("mysql", "mariadb"), r"-\w*[eV?]|--(execute|init-command|print-defaults)"),
    **dict.fromkeys(("mongo", "mongosh"), r"-[fh]$|--(eval|file|build-info)|.*\.js$"),
    "cqlsh": r"-[efh]|--(execute|file)",
    "clickhouse-client": r"-[qV]|--quer|.*\s",
}
"""Database clients, with the pattern of an argument that makes them do something and exit."""
_REDIS = (
    r"( (-[hpanus]|--(user|pass|cacert|cert|key|sni)) \S+"
    r"| (-[c23]|--(tls|insecure|raw|no-auth-warning)))*"
)
_CONSOLE = re.compile(
    rf"(redis|valkey|keydb)-cli{_REDIS}"
    r"|sqlite3( -(readonly|header|column|csv))*( [^-\s]\S*)?"
    r"|(gitlab-)?rails (c|console|db|dbconsole)( (?!-h|--help)\S+)*"
    r"|(python[\d.]*|ipython|node|irb)( -i)?"
    r"|(python[\d.]* \S*manage\.py|manage\.py|django-admin) (shell|shell_plus|dbshell)"
    r"|php \S*artisan tinker"
)
"""Other consoles, as whole commands."""


def is_interactive(words: Sequence[str]) -> bool:
    """Whether a command only starts a shell or a well-known console."""
    if not words:
        return True
    program, arguments = words[0].rpartition("/")[2], words[1:]
    if program in ("env", "sudo") or (program, *arguments[:1]) == ("bundle", "exec"):
        rest = _wrapped(program, arguments)
        return is_interactive(rest) if rest else program == "sudo"
    if program == "su":
        return not any(map(_COMMAND.match, words))
    if program in _SHELLS:
        return all(word.startswith("-") and not _COMMAND.match(word) for word in arguments)
    if flags := _STATEMENT_FLAGS.get(program):
        return not any(re.match(f"{flags}|--(version|help)", word) for word in arguments)
    return _CONSOLE.fullmatch(" ".join((program, *arguments))) is not None


def _wrapped(program: str, arguments: Sequence[str]) -> Sequence[str]:
    """Return the command that ``env``, ``sudo`` or ``bundle exec`` runs."""
    if program == "bundle":
        return arguments[1:]
    if program == "env":
        return list(dropwhile(lambda word: "=" in word, arguments))
    start = 0
    while start < len(arguments) and arguments[start].startswith("-"):
        start += 2 if arguments[start].endswith("u") else 1  # -u and -iu name a user.
    return arguments[start:]
