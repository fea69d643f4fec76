# The soak run of the fault test, with new seeds every night, and the long run of the fuzzer. See
# docs/operations/reliability.md.
name: faults
on:
  schedule:
    - cron: '41 2 * * *'
  workflow_dispatch:
    inputs:
      seed:
        description: The first seed. By default, one that no other run has used
        type: number
permissions:
  contents: read
jobs:
  faults:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Inject faults for 30 minutes
        env:
          SEED: ${{ inputs.seed }}
        run: mvn -B -ntp test -Dtest=FaultToleranceIT -Dfaults.minutes=30 -Dfaults.seed="${SEED:-$((GITHUB_RUN_NUMBER * 1000))}"
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: evidence
          path: |
            target/faults/
            target/surefire-reports/

  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: scripts/fuzz.sh
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          path: target/fuzz/
