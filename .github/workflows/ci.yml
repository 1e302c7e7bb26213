name: CI

on:
  push:
    branches: [main]
    tags: ['*']
  pull_request:
  workflow_dispatch:
    inputs:
      all:
        description: Run all tests, as for a release
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: debian:12
      # Tests mount small file systems to fill them, and wait for killed processes to be reaped.
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined --shm-size 1g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates git
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # Earlier releases are built from the history.
          fetch-depth: 0
      - name: Trust the checkout, which another account owns
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install micromamba, for the JDK that runs under Wine
        if: inputs.all || github.ref_type == 'tag'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Check
        run: .ci/run ${{ (inputs.all || github.ref_type == 'tag') && '--all' || '' }}
      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-reports
          path: '**/target/surefire-reports'

  platform:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      SUFFIX: ${{ startsWith(matrix.os, 'windows') && '.cmd' || '' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install the runtime of LevelDB's library
        if: runner.os == 'Windows'
        run: choco install vcredist2010 --yes --no-progress
      - run: ./seaworthy${{ env.SUFFIX }} cluster --demo
      - run: ./seaworthy${{ env.SUFFIX }} sim --seeds 1..20
      - run: ./mvnw${{ env.SUFFIX }} -B -ntp verify
