# Looks for new faults with new seeds and the fuzzer. No other workflow waits for it. CONTRIBUTING.md says how to weigh a finding.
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
