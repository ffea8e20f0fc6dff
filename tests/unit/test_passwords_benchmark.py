"""What `benchmarks.passwords` counts, on a folder whose objects are known."""

import yaml

from benchmarks.passwords.__main__ import main


def manifest(kind, name, **data):
    return yaml.safe_dump(
        {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, "data": data}
    )


def test_it_counts_each_object_once_and_leaves_out_secrets_and_templates(tmp_path, capsys):
    clean = manifest("ConfigMap", "colors", theme="dark")
    files = {
        "a.yaml": f"{clean}---\n{manifest('ConfigMap', 'database', password='Xk29fj3Lq8zP')}",
        "copy.yml": clean,
        "secret.yaml": manifest("Secret", "token", token="WGsyOWZqM0xxOHpQ"),
        "template.yaml": "{{- if .Values.enabled }}\n" + manifest("ConfigMap", "optional"),
        "values.yaml": "replicas: 3\n",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text)
    main([tmp_path])
    rejected, total = capsys.readouterr().out.splitlines()
    assert rejected.startswith(f"{tmp_path / 'a.yaml'}: ConfigMap/database: ")
    assert total == "1 of 2 distinct objects are rejected."
