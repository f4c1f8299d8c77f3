# Publishes the documentation site once a release is public. RELEASING.md describes the settings that it needs.
name: Site

on:
  release:
    types: [released]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - id: pages
        uses: actions/configure-pages@v5
      - env:
          SITE_BASE: ${{ steps.pages.outputs.base_path }}/
        run: ./dev site --batch-mode
      - uses: actions/upload-pages-artifact@v4
        with:
          path: site/target/site

  # A separate job, so that the packages of the site's build run without the right to publish.
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
