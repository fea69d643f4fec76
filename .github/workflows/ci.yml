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
  # The stages of ".ci/run all", in jobs of similar length
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: [quick, static lint examples browser, slow, extended]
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
      - if: matrix.stage != 'quick'
        uses: actions/setup-go@v7
        with:
          go-version-file: examples/go-compose/go.mod
          cache: false
      - if: matrix.stage != 'quick'
        uses: ./.github/actions/install-linters
      - run: .ci/run ${{ matrix.stage }}
      - if: contains(matrix.stage, 'examples')
        run: scripts/run-command.sh
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: stage-${{ matrix.stage }}
          path: target/ci/

  report:
    needs: stage
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/download-artifact@v8
        with:
          pattern: stage-*
          merge-multiple: true
          path: target/ci
      - run: .ci/run report | tee -a "$GITHUB_STEP_SUMMARY"
        shell: bash # with pipefail
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: coverage
          path: target/ci/coverage/

  # What a user does first, and on macOS the quick tests. The slow tests need Linux
  first-use:
    strategy:
      fail-fast: false
      matrix:
        machine: [windows-2025, macos-15]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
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
          python-version: '3.15' # what users have
      - name: Run the Maven half of the README's run command in PowerShell
        shell: pwsh
        run: |
          $line = (Select-String -Path README.md -Pattern '<!-- run-command -->' -Context 0, 2).Context.PostContext[1]
          Invoke-Expression ($line -split '&&')[0]
      - run: scripts/install.sh
      - name: Start the jar and create a queue
        run: |
          java -jar target/polyqueue.jar &
          trap 'kill %1' EXIT
          curl --fail --silent --show-error --retry 120 --retry-delay 2 --retry-all-errors http://127.0.0.1:9324/actuator/health/readiness
          curl --fail --silent --show-error --data 'Action=CreateQueue&QueueName=orders' http://127.0.0.1:9324
      - name: Run a test whose client starts its own server
        run: mvn -B -ntp -f examples/spring-boot test -DfailIfNoTests
      # The runner sets CI to true, which would keep no server. The last command proves that one was kept
      - name: Run a pytest example with the kept server, and stop it
        working-directory: examples/python-worker
        run: |
          source ../../scripts/cache.sh
          grep -E '^(boto3|pytest)==' ../../scripts/requirements.txt > ../../target/requirements.txt
          python -m pip install "$cache"/pytest_polyqueue-*.whl -r ../../target/requirements.txt
          CI=false python -m pytest --junitxml=../../target/pytest.xml
          java -jar "$cache/polyqueue.jar" stop | grep '^Stopped'
      - name: Run a Node example with the kept server, and stop it
        working-directory: examples/node-sqs-consumer
        run: |
          source ../../scripts/cache.sh
          npm install --no-save "$cache/polyqueue-test.tgz"
          CI=false npm test -- --json --outputFile=../../target/jest.json
          java -jar "$cache/polyqueue.jar" stop | grep '^Stopped'
      - name: After a failure, save the kept server's log and stop it
        if: failure()
        run: |
          source scripts/cache.sh
          cat "$cache"/servers/*/log > target/kept-server.log || true
          java -jar "$cache/polyqueue.jar" stop
      - name: Run the README's test command
        if: runner.os == 'macOS'
        run: mvn -B -ntp verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-of-${{ matrix.machine }}
          path: |
            target/*-reports/
            target/*.log
            target/pytest.xml
            target/jest.json
            examples/spring-boot/target/surefire-reports/
            polyqueue-data/pg*/log

  release-rehearsal:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: grep -E '^(boto3|pytest)==' scripts/requirements.txt | xargs pip install build 'flit_core<5' twine
      - run: scripts/release.sh "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: scripts/containers.sh --all
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-of-containers
          path: |
            target/failsafe-reports/
            target/*.log

  # on a machine of each architecture: emulation takes ten times as long and proves less
  image:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: command -v aws || pipx install awscli
      - run: docker compose up --detach --wait
      - run: scripts/aws-cli.sh
      - run: docker compose down --volumes
      - run: docker compose -f compose.embedded.yml up --detach --wait
      - run: scripts/aws-cli.sh
      - run: docker compose -f compose.embedded.yml down --volumes
      - name: The image with the AWS CLI
        run: |
          docker build --build-arg REQUIRE_TRAINING=true --target awscli --tag polyqueue-awscli .
          docker run --detach --name awscli polyqueue-awscli
          timeout 180 sh -c 'until docker logs awscli | grep -qx "Ready\."; do sleep 1; done'
          docker exec awscli awslocal sqs create-queue --queue-name orders

  # Only that it runs, and that it accounts for every message. Its figures mean nothing here
  benchmark:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: >-
          bench/run.sh --warm-up 1 --max-warm-up 1 --repetitions 2 --seconds 1 --rest 0
          --cases send,cycle,tens,fifo,wake,queues,fifo-queues,sns-raw,sns-envelope,sns-filters,oci,oci-groups,mns,in-flight
          --cases lambda,lambda-loop,lambda-wake,lambda-loop-wake
      - run: grep -q '<rect class="own"' target/bench/results.svg
