"""A console without a statement does nothing in a request, which has no input."""

from countersign.parsing import Rejection, parse
from tests.support.for_each import for_each

CONSOLES = {
    # A console, and what makes it run a statement.
    "psql -U shop -h localhost": "-tAc 'select 1'",
    "sudo -u postgres /usr/bin/psql shop": "--command='select 1'",
    "env PGUSER=shop psql": "-f /dump.sql",
    "mysql -u root shop": "-Ne 'select 1'",
    "mongosh shop --quiet": "--eval 'db.stats()'",
    "redis-cli": "info memory",
    "redis-cli -h redis -p 6379 --tls": "--bigkeys",
    "sqlite3 /data/shop.db": ".tables",
    "python3": "-c 'print(1)'",
    "python manage.py shell": "-c 'print(1)'",
    "php artisan tinker": "--execute='echo 1;'",
    "cqlsh db": "-e 'describe keyspaces'",
    "clickhouse-client --host db": "-q 'select 1'",
    "bundle exec rails c": "--help",
    "bin/rails console -e production": "--help",
}


@for_each(("console", "statement"), list(CONSOLES.items()))
def test_a_console_is_rejected_with_the_way_to_a_shell_unless_it_has_a_statement(
    console, statement
):
    assert "countersign-shell" in parse(f"kubectl exec -it db -- {console}").message
    assert not isinstance(parse(f"kubectl exec -it db -- {console} {statement}"), Rejection)


@for_each("command", ["rails runner 'p 1'", "rails db:migrate", "sudo -u app id", "env", "node -v"])
def test_other_commands_of_these_programs_are_accepted(command):
    assert not isinstance(parse(f"kubectl exec db -- {command}"), Rejection)


@for_each(
    ("command", "way"),
    [
        ("kubectl cp web:/tmp/a a", "countersign-shell"),
        ("kubectl port-forward web 80", "countersign-port-forward"),
        ("kubectl debug -it web --image=busybox", "kubectl run"),
        ("helm rollback web 3", "everyday.md#roll-back-a-helm-release"),
    ],
)
def test_a_rejection_names_the_way_of_the_recommended_team(command, way):
    message = parse(command).message
    assert way in message
    assert not message.endswith("…")
