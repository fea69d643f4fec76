# All checks of the image and the compose files, including those that take too long for every change.
name: containers
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  containers:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: scripts/containers.sh --all
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: reports
          path: |
            target/failsafe-reports/
            target/*.log
