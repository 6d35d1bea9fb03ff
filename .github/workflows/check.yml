# Runs all tests on Linux for each change, and the fast ones on Windows and macOS. A maintainer has nothing to set up.
name: check
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      # Both come with the runner. Its Chromium is a snapshot build, which cannot play H.264, and Ubuntu has no firefox-esr.
      ROOKERY_CHROMIUM: /usr/bin/google-chrome
      ROOKERY_FIREFOX: /usr/bin/firefox
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      # The sandboxes of browsers need user namespaces, which Ubuntu restricts.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run

  # The first two commands of the README, in a fresh clone. They install and build what they need.
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        # PowerShell would remove the `--` from the arguments of npm.
        shell: ${{ matrix.os == 'windows-latest' && 'cmd' || 'bash' }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm start -- --once
      - run: npm test
