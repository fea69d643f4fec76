name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: .ci/run
      - run: scripts/run-command.sh
      - uses: actions/upload-artifact@v4
        with:
          name: coverage-of-java-${{ matrix.java }}
          path: target/site/jacoco/
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports-of-java-${{ matrix.java }}
          path: |
            target/surefire-reports/
            target/failsafe-reports/
            target/faults/
            target/*.log

  containers:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: scripts/containers.sh

  # on a machine of each architecture: emulation takes ten times as long and proves less
  image:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - run: command -v aws || pipx install awscli
      - run: docker compose up --detach --wait
      - run: scripts/aws-cli.sh
      - run: docker compose down --volumes
      - run: docker compose -f compose.embedded.yml up --detach --wait
      - run: scripts/aws-cli.sh
      - run: docker compose -f compose.embedded.yml down --volumes
