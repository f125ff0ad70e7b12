name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all-scenarios:
        description: Test every built-in scenario, and not a sample.
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ${{ matrix.os || 'ubuntu-latest' }}
    timeout-minutes: ${{ inputs.all-scenarios && 360 || 90 }}
    env:
      NETSPLIT_SCENARIOS: ${{ (inputs.all-scenarios || matrix.name == 'fidelity') && 'all' || 'sample' }}
      NETSPLIT_SCREENS: ${{ inputs.all-scenarios && 'all' || '' }}
    strategy:
      fail-fast: false
      matrix:
        # Everything on the oldest Node that is supported, and `npm test` on newer ones and on other systems.
        include:
          - { name: quick, node: 20, command: npm test }
          - { name: quick-lts, node: lts/*, command: npm test }
          # These three jobs have not run yet.
          - { name: quick-newest, node: latest, command: npm test }
          - { name: quick-macos, node: lts/*, command: npm test, os: macos-latest }
          - { name: quick-windows, node: lts/*, command: npm test, os: windows-latest }
          - { name: slow, node: 20, command: 'npm run test:full -- slow' }
          - { name: fidelity, node: 20, command: 'npm ci && npx vitest run fidelity.slow' }
          - { name: chromium, node: 20, command: 'npm run test:full -- browser' }
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: ${{ matrix.command }}
      - name: Keep the screenshots of failed end-to-end tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: e2e-${{ matrix.name }}
          path: build/test*/e2e
          if-no-files-found: ignore

  browsers:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    # Debian packages both browsers; Ubuntu has Firefox only as a snap.
    container: node:20-bookworm
    timeout-minutes: 60
    env:
      # Firefox refuses to run as root in a home directory of another user.
      HOME: /root
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: firefox, packages: firefox-esr }
          - { name: webkit, packages: webkit2gtk-driver xvfb xauth }
    steps:
      - uses: actions/checkout@v5
      - run: apt-get update && apt-get install --yes ${{ matrix.packages }}
      - run: npm run test:browsers -- --project ${{ matrix.name }}
      - name: Keep the screenshots of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: e2e-${{ matrix.name }}
          path: build/browsers
          if-no-files-found: ignore
