# Makes a release of a tag, and attaches its files to a draft on GitHub: CONTRIBUTING.md, "Make a release".
#
# What a maintainer sets up once, in the repository's settings:
#   Actions > General > Workflow permissions: workflows may have write access, which this one asks for below.
#   Rules > Rulesets: only maintainers may make tags that begin with `v`. Whoever makes one makes a release.
# There are no secrets. Publishing the draft, the package and the images is left to a person.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm run release -- "$GITHUB_REF_NAME" --out made
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "$GITHUB_REF_NAME" --notes-file made/CHANGES.txt made/*
        env:
          GH_TOKEN: ${{ github.token }}
