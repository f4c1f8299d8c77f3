# RELEASING.md describes this workflow and its secrets.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: The tag matches the POM and the changelog
        run: |
          version=$(mvn --batch-mode --quiet --non-recursive help:evaluate -Dexpression=project.version -DforceStdout)
          set -x
          test "$GITHUB_REF_NAME" = "v$version"
          grep --fixed-strings --line-regexp "## $version" CHANGELOG.md
      - name: The POM names its owner
        run: mvn --batch-mode -Prelease --projects parents/published validate

  checks:
    needs: version
    uses: ./.github/workflows/ci.yml

  # Only this job has the secrets. It uses no cache, which another workflow could have changed.
  stage:
    needs: checks
    runs-on: ubuntu-latest
    environment: release
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
      - name: Build, sign and stage at Maven Central
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: mvn --batch-mode --threads=1 -Prelease,central -Dgpg.signer=bc -DskipTests deploy
      - name: Collect the command line and the SBOMs
        run: |
          mkdir target/assets
          cp target/release/io/gossipdiscovery/*/*/{gossip-discovery-cli-"${GITHUB_REF_NAME#v}".jar{,.asc},*-cyclonedx.json} target/assets
      - uses: actions/upload-artifact@v4
        with:
          name: assets
          path: target/assets

  # The release is a draft, because the artifacts are not public until the owner publishes them at Maven Central.
  github-release:
    needs: stage
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: assets
          path: assets
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" assets/* --draft --verify-tag --title "${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
