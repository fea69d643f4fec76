# A soak run: checks that the tests of the examples are not flaky on a busy machine, and that they notice bugs.
name: examples
on:
  schedule:
    - cron: '53 1 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  examples:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        example: [spring-boot, spring-boot-sns, quarkus, micronaut, oci-consumer-groups, mns, node-sqs-consumer, node-oci-consumer-groups, node-mns, lambda-powertools, python-worker, python-sam, go-compose]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - if: startsWith(matrix.example, 'python-')
        run: |
          python -m venv "$RUNNER_TEMP/venv"
          "$RUNNER_TEMP/venv/bin/pip" install -r scripts/requirements.txt
          echo "$RUNNER_TEMP/venv/bin" >> "$GITHUB_PATH"
      - if: matrix.example == 'go-compose'
        uses: actions/setup-go@v7
        with:
          go-version-file: examples/go-compose/go.mod
          cache: false
      - if: matrix.example == 'mns' # ".ci/run all" tests it with Gradle, so this run uses Maven
        run: sudo rm -f "$(command -v gradle)"
      - run: scripts/install.sh
      - run: scripts/examples.sh --own-server ${{ matrix.example }}
      - run: scripts/examples.sh --bugs ${{ matrix.example }}
      - name: 50 runs in a row, while all cores are busy
        run: |
          for _ in $(seq "$(nproc)"); do yes > /dev/null & done
          trap 'jobs -p | xargs kill' EXIT
          scripts/examples.sh --repeat 50 ${{ matrix.example }}
