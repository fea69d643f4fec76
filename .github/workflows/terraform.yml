# Runs the newest Terraform providers of Oracle and AWS against the server.
name: terraform
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  providers:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        provider: [oci, aws, sns, lambda]
    steps:
      - uses: actions/checkout@v7
      - uses: opentofu/setup-opentofu@v2
        with:
          tofu_wrapper: false
      - run: docker compose -f compose.embedded.yml up --detach --wait
        env:
          # A mapping needs a function with an endpoint. No message is sent, so nothing needs to listen there
          POLYQUEUE_LAMBDA_ENDPOINT: http://localhost:9000
      - run: scripts/terraform.sh ${{ matrix.provider }}
      - run: docker compose -f compose.embedded.yml logs
        if: failure()
