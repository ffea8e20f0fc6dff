# What this version breaks on purpose, as the test says it or a part of that, and why. Each break
# that a program can notice needs an upgrade step in CHANGELOG.md.
