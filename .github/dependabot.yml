version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /clients/java]
    schedule:
      interval: weekly
    groups:
      clients:
        patterns: ['software.amazon.awssdk:*', 'com.amazonaws:*', 'com.oracle.oci.sdk:*', 'com.aliyun.mns:*']
      build:
        patterns: ['org.apache.maven.plugins:*', 'com.diffplug.spotless:*', 'com.google.errorprone:*', 'com.uber.nullaway:*']
    ignore:
      # must stay at what Spring Data was built with
      - dependency-name: 'org.antlr:*'
      # stands for the clients of years before
      - dependency-name: 'com.sun.xml.bind:jaxb-impl'
      # from 1.10 on, it prints a notice into the output of every test run
      - dependency-name: 'net.jqwik:*'
      # these have CVE-2026-22028, which is fixed in 10.26.10, 10.27.3 and 10.28.2
      - dependency-name: 'org.webjars.npm:preact'
        versions: ['[10.26.5,10.26.10)', '[10.27.0,10.27.3)', '[10.28.0,10.28.2)']
  - package-ecosystem: npm
    directories: [/clients/node, /examples/node-sqs-consumer, /examples/lambda-powertools, /examples/node-oci-consumer-groups, /examples/node-mns]
    schedule:
      interval: monthly
    groups:
      node:
        patterns: ['*']
  - package-ecosystem: pip
    directory: /scripts
    schedule:
      interval: monthly
    groups:
      python:
        patterns: ['*']
  - package-ecosystem: gomod
    directory: /examples/go-compose
    schedule:
      interval: monthly
    groups:
      go:
        patterns: ['*']
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: docker-compose
    directory: /
    schedule:
      interval: weekly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ['*']
