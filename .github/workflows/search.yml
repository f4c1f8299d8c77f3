# Looks for new faults with new seeds, the fuzzer, and the newest Spring Boot and Spring Cloud. No other workflow waits for it. testing/README.md says how to weigh a finding.
name: Search

on:
  schedule:
    - cron: '17 3 * * 2'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    uses: ./.github/workflows/ci.yml
    with:
      search: true
