# CONTRIBUTING.md, "Update dependencies", explains what to do with these pull requests.
version: 2
updates:
- package-ecosystem: pip
  directory: /
  schedule: {interval: weekly}
  versioning-strategy: increase-if-necessary  # Programs that import our client can keep their versions.
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  groups:
    actions: {patterns: ["*"]}
- package-ecosystem: npm
  directory: /tests/browser
  schedule: {interval: monthly}
  groups:
    browser-tests: {patterns: ["*"]}
