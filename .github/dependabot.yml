# Proposes dependency updates. The owner switches on advisories in the repository's settings, see RELEASING.md.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # Each module is built for one major version of Spring.
      - dependency-name: 'org.springframework*'
        update-types: ['version-update:semver-major']
      # Later versions need JDK 21.
      - dependency-name: com.google.javascript:closure-compiler

  - package-ecosystem: npm
    directory: /site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ['*']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
