# What this version breaks on purpose, as the test says it or a part of that, and why. Each break
# that a program can notice needs an upgrade step in CHANGELOG.md.
"propose options --for default was 'planned', is 'end'": A script took an unapproved request for a finished one.
"conditions items fields type choices was": Helm and Flux need the conditions Ready, Reconciling and Stalled.
"fields until choices was": A check that objects exist was stored as a condition that no object has.
"Client members pages parameters": The field selectors are positional. The manual does not show this method.
"fields rollback_on_failure type was 'boolean', is 'boolean or null'": Without a value, the default rollback applies.
"COUNTERSIGN_KNOWLEDGE_ENTRIES type was": The knowledge base deletes nothing by default.
"COUNTERSIGN_KNOWLEDGE_ENTRIES default is gone": It has no limit by default.
"|[РΡЕΕ][A-Za-z])": The rule against forged status lines only accepts more, such as a label in Greek or Cyrillic.
