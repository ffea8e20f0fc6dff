# What a version has broken on purpose since this release, as the test says it or a part of that, and why:
#   "kubectl countersign list options --mine is gone": It never found anything.
"defaults operator resources limits memory was '256Mi', is '512Mi'": Kopf keeps open requests in memory. The request is unchanged.
"propose options --file type was 'str', is 'list'": It can be repeated. Earlier, all files but the last were ignored.
"propose options -f type was 'str', is 'list'": It is the short form of --file.
# The rules against forged lines are split in two each, to fit the cost limit in spec.steps.
'\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')': A part of an earlier rule.
'[ЅՏᏚＳРΡᏢＰЕΕᎬＥ])[^\\n!-@_]*[:：∶꞉]'')': A part of an earlier rule.
'!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'') is new': A part of an earlier rule.
'!self.matches(''[^\\n\\t\\P{Cc}]'') is new': A part of an earlier rule.
"[has(self.action), has(self.operation), has(self.steps)].exists_one(each, each)": Without steps, it is the earlier rule.
"!has(self.observeFor) || ": It concerns only a new field.
"(!has(self.hold)) is new": It concerns only a new field.
"(!has(self.rollbackOnFailure)) is new": It concerns only a new field.
"!has(oldSelf.holdEnded) is new": It concerns only a new field.
"propose_action takes fields action type was 'string or object', is 'string or object or array'": It also takes a list of steps.
"defaults operator resources requests cpu was '50m', is '200m'": With less, a busy node keeps the operator from checking URLs.
