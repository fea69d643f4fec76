# Checks the server with the newest SDKs of the cloud providers. Raises their versions only for this run; Dependabot
# proposes the permanent updates.
name: newest-sdks
on:
  push:
    branches: [main]
  schedule:
    - cron: '17 4 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  new-fields:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: pip install --upgrade botocore oci pyyaml
      - run: python scripts/sdk-coverage.py
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Upgrade the SDKs
        run: |
          mvn -q -B versions:update-properties -DgenerateBackupPoms=false -DallowMajorUpdates=false \
            -DincludeProperties=aws.sdk.version,aws.sdk.v1.json.version,oci.sdk.version,oci.sdk.bundle.version,mns.sdk.version
          { echo '```diff'; git diff --unified=0 pom.xml; echo '```'; } | tee -a "$GITHUB_STEP_SUMMARY"
      - name: Run the tests that use an SDK
        run: |
          mvn -B -ntp -DexcludedGroups= -Dtest.parallelism=3 -Dtest.full-size=true -Dtest.heap=2500m \
            -Dit.test='dev/polyqueue/api/**/conformance/**/*IT' test-compile \
            failsafe:integration-test@default failsafe:integration-test@other-sdks failsafe:verify
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          path: target/*-reports/
