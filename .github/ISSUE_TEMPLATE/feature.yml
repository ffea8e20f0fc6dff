name: Feature request
description: Suggest a new feature, or a change to an existing one.
labels: [enhancement]
body:
- type: markdown
  attributes:
    value: >
      **Do not report a vulnerability here.** Report it privately, as [SECURITY.md](../security/policy) describes.
      Issues are public, so remove tokens, passwords, webhook URLs and other secrets from everything that you paste.
- type: textarea
  id: goal
  attributes:
    label: What are you trying to do?
    description: Describe the situation, and how you handle it today.
  validations: {required: true}
- type: textarea
  id: proposal
  attributes:
    label: What should Countersign do?
