# The tests on a Citus cluster of a coordinator and three workers, from Citus's official image. See
# docs/operations/scaling.md.
name: citus
on:
  schedule:
    - cron: '53 1 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  citus:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: conformance
            options: -Dit.test=dev/polyqueue/api/**/conformance/**/*IT failsafe:integration-test@other-sdks
          - name: plans
            options: -Dit.test=PlansIT,UnreachableWorkerIT
          - name: faults
            options: -Dit.test=Citus*IT -Dfaults.minutes=15
    name: ${{ matrix.name }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: docker info # without Docker, all tests would be skipped
      - name: Run the tests
        run: |
          set -f
          mvn -B -ntp -P ci -Dtest.full-size=true -Dpolyqueue.test.postgres=citus -Dfaults.seed=$((GITHUB_RUN_NUMBER * 1000)) \
            test-compile failsafe:integration-test@default ${{ matrix.options }} failsafe:verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: ${{ matrix.name }}
          path: |
            target/faults/
            target/failsafe-reports/
