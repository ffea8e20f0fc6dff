# What a version has broken on purpose since this release, as the test says it or a part of that, and why:
"defaults namespaceReaders": On GKE, system:authenticated is every Google account. An upgrade with Helm keeps the binding.
