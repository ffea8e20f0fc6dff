name: Bug report
description: Report behavior that differs from the documentation.
labels: [bug]
body:
- type: markdown
  attributes:
    # The link is relative to the address of the form, so that it does not name the repository.
    value: >
      **Do not report a vulnerability here.** Report it privately, as [SECURITY.md](../security/policy) describes.
      Issues are public, so remove tokens, passwords, webhook URLs and other secrets from everything that you paste.
- type: textarea
  id: problem
  attributes:
    label: What happened, and what did you expect?
  validations: {required: true}
- type: textarea
  id: steps
  attributes:
    label: How can we reproduce it?
    description: Include the commands, and the request and policy that are involved.
  validations: {required: true}
- type: textarea
  id: versions
  attributes:
    label: Which versions do you use?
    description: Include the operator's image tag, and the output of `kubectl countersign --version` and `kubectl version`.
  validations: {required: true}
- type: textarea
  id: logs
  attributes:
    label: What do the logs show?
    description: Paste the output of `kubectl countersign status` and the relevant lines of the operator's log, without secrets.
    render: text
