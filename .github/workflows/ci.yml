name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '0 2 * * *' # with all parts
  workflow_dispatch: # with all parts

permissions:
  contents: read

jobs:
  choose:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      commands: ${{ steps.list.outputs.commands }}
    steps:
      - uses: actions/checkout@v7.0.1
        with:
          persist-credentials: false
      - name: List the gate, and the parts if they are due
        id: list
        shell: bash # with pipefail
        run: |
          commands=$({
            echo .ci/run
            case $GITHUB_EVENT_NAME in
              schedule | workflow_dispatch) .ci/full --list | awk '{ print ".ci/full " $1 }' | uniq ;;
            esac
          } | jq --raw-input . | jq --slurp --compact-output .)
          echo "commands=$commands" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.command }}
    needs: choose
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(needs.choose.outputs.commands) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: debian:12 # the scripts install Debian's packages
      options: --init --privileged # reaps the processes that tests kill; lets tests mount disks and make network namespaces
    env:
      LANG: C.UTF-8
    steps:
      - name: Install what a minimal Debian lacks
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends ca-certificates curl git perl procps unzip
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7.0.1
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3.0.0
        with:
          init-shell: none
          generate-run-shell: false
      - run: ${{ matrix.command }}

  macos:
    runs-on: macos-latest
    timeout-minutes: 45
    continue-on-error: true # until Rondo is known to run there
    env:
      LANG: en_US.UTF-8
    steps:
      - uses: actions/checkout@v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Run a job with the system's bash and tools
        run: |
          export PATH="$JAVA_HOME/bin:/usr/bin:/bin:/usr/sbin"
          printf 'city,amount\nRome,1\n' >"$RUNNER_TEMP/sales.csv"
          bin/rondo copy "$RUNNER_TEMP/sales.csv" "$RUNNER_TEMP/sales.parquet"
          bin/rondo show "$RUNNER_TEMP/sales.parquet" | grep Rome
      - run: ./mvnw --batch-mode --fail-at-end verify
