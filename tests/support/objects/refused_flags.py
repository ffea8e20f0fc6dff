"""Flags that the parser refuses, each with the reason and a part of the message."""

from __future__ import annotations

REFUSED = [
    ("patch deploy web --patch-file f", "unsupported", "Pass its content instead: -p '…'"),
    ("patch deploy web --subresource=status -p '{}'", "unsupported", "ask an administrator"),
    ("patch deploy web --subresource scale -p '{}'", "unsupported", "write kubectl scale"),
    ("patch -f web.yaml -p '{}'", "unsupported", "Name the object"),
    ("set env deploy/web --from=secret/a", "unsupported", "secretKeyRef or configMapKeyRef"),
    ("create job a --image=busybox", "unsupported", "kubectl countersign propose -f FILE"),
    ("create -f web.yaml", "unsupported", "kubectl countersign propose -f FILE"),
    ("apply -f 'a b'", "unsupported", '"a b" is not a valid file'),
    ("apply -f a --wait=maybe", "malformed", "boolean flag"),
    ("patch svc a -p ''", "malformed", "too short"),
    ("create job 'a b' --from=cronjob/a", "malformed", "it has a space"),
    ("set env deploy/web A=1 --containers=a -c b", "ambiguous", "--containers and --container have different values"),
    ("apply -f - <<EOF\nkind: Pod\nEOF", "compound", "kubectl countersign propose -f FILE"),
    ("apply -f -", "unsupported", "kubectl countersign propose -f FILE"),
    ("apply -f a.yaml --prune", "unsupported", "Create a request that deletes them"),
    ("drain a --disable-eviction", "unsupported", "disruption budgets"),
    ("rollout restart deploy/web \\ \n -n shop", "malformed", "A space follows the backslash"),
    ("taint node a 'k=<no value>:NoSchedule-'", "malformed", "Write k:NoSchedule-."),
    ("taint node a k=<no value>:NoSchedule-", "malformed", "Remove it"),
    ("annotate pod a b\u2011c=d", "malformed", "U+2011 NON-BREAKING HYPHEN"),
    ("label pod a b=c\u2011d", "malformed", "U+2011 NON-BREAKING HYPHEN"),
    ("label pod a b=c d,e", "malformed", "objects before the pairs"),
    ("delete pod web-0,web-1", "malformed", "Separate names with spaces"),
    ("delete pods -l app=web, tier=db", "malformed", "A selector with spaces must be quoted"),
]  # fmt: skip
