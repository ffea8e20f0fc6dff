# What a version has broken on purpose since this release, as the test says it or a part of that, and why:
"defaults operator resources requests cpu was '50m', is '200m'": With less, a busy node keeps the operator from checking URLs.
