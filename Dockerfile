# Polyqueue with its bundled PostgreSQL:
#   docker build -t polyqueue .
# The same with the AWS CLI and Python, for the init scripts and health checks of those who come from LocalStack:
#   docker build -t polyqueue-awscli --target awscli .
# To use a Maven mirror, copy your settings.xml to .mvn/settings.xml. Git ignores it, and it is not part of either
# image.
#
# This file must also work with Podman, which has no default registry, and with Docker's classic builder, which has no
# --mount, --chmod, BUILDPLATFORM or TARGETARCH.

# Runs on the image's platform, emulated if necessary, so pom.xml selects the right PostgreSQL
FROM docker.io/library/maven:3.10-eclipse-temurin-25 AS layers
WORKDIR /build
COPY pom.xml ./
COPY .mvn .mvn
ENV BUILD="mvn -B -ntp -Dmaven.test.skip compile jar:jar spring-boot:repackage"
# A build without sources downloads the dependencies into their own layer, which survives changes to the code
RUN mkdir -p ~/.m2 && ln -sf /build/.mvn/settings.xml ~/.m2/ && $BUILD -Dspring-boot.repackage.skip && rm -r target
COPY db db
COPY openapi openapi
COPY src/main src/main
# The build cannot see the checkout, so it is told the commit
ARG REVISION=unknown
RUN [ "$REVISION" = unknown ] || printf 'git.commit.id.abbrev=%.8s\n' "$REVISION" > src/main/resources/git.properties
# Fixed file dates keep a layer identical until its content changes
RUN $BUILD && java -Djarmode=tools -jar target/polyqueue.jar extract --layers --destination layers \
    && install -m 644 target/classes/META-INF/LICENSE target/classes/META-INF/THIRD-PARTY-NOTICES.txt layers/application \
    && find layers -exec touch -d 2026-01-01T00:00:00Z {} +

FROM docker.io/library/eclipse-temurin:25.0.5.1_2-jre-resolute AS server
# For the health checks in other people's compose files
RUN apt-get update -q && apt-get install -y -q --no-install-recommends curl wget jq netcat-openbsd && rm -rf /var/lib/apt/lists/*
# PostgreSQL runs as the owner of the data directory even if root starts the server, so both images can use the same
# volume
RUN groupadd --gid 10001 polyqueue && useradd --uid 10001 --gid polyqueue --home-dir /var/lib/polyqueue --create-home polyqueue \
    && install -d -o polyqueue -g polyqueue /var/lib/polyqueue/data
COPY --from=layers /build/layers/dependencies/ /opt/polyqueue/
COPY --from=layers /build/layers/snapshot-dependencies/ /opt/polyqueue/
COPY --from=layers /build/layers/application/ /opt/polyqueue/
WORKDIR /var/lib/polyqueue

# COPY keeps the checkout's permissions, which depend on the umask and on how the files got there
FROM server AS scripts
COPY docker /docker
RUN cd /docker && chmod -R a=rX,u+w . && chmod a+x *.sh awslocal not-installed

# Creates the files that shorten every start
FROM server AS training
RUN install -d -o polyqueue -g polyqueue /opt/training
COPY --from=scripts /docker/train.sh /usr/local/bin/
USER 10001:10001
# The image works without them, so a failed training is only a warning. Our own checks and releases set this to true
ARG REQUIRE_TRAINING=false
RUN train.sh /opt/polyqueue/polyqueue.jar /opt/training

FROM server AS common
COPY --from=training --chown=0:0 /opt/training /opt/polyqueue
COPY --from=scripts /docker/docker-entrypoint.sh /opt/polyqueue/
COPY --from=scripts /docker/init-scripts /opt/polyqueue/init-scripts
RUN ln -sf /opt/polyqueue/docker-entrypoint.sh /usr/local/bin/ \
    && mkdir /opt/polyqueue/legacy-init && ln -s /docker-entrypoint-initaws.d /opt/polyqueue/legacy-init/ready.d
ARG VERSION=unreleased
ARG REVISION=unknown
ARG SOURCE=unknown
LABEL org.opencontainers.image.title="Polyqueue" \
      org.opencontainers.image.description="One durable queue server on PostgreSQL that speaks Amazon SQS and SNS, OCI Queue and Alibaba Cloud MNS" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION" \
      org.opencontainers.image.source="$SOURCE"
# Without keys, the jar listens on loopback only. Here, the way in which the port is published decides who can connect
ENV SERVER_ADDRESS=0.0.0.0
ENV POLYQUEUE_DATA_DIR=/var/lib/polyqueue/data
# Where alpine-sqs and ElasticMQ's own image have its configuration, so that their users can keep their mount
ENV POLYQUEUE_QUEUES=optional:/opt/config/elasticmq.conf,optional:/opt/elasticmq.conf
# Init scripts and tools that were written for other emulators make mistakes that AWS would refuse
ENV POLYQUEUE_AWS_LENIENT=true
# LocalStack's port, its former port for SQS, and that of ElasticMQ's web page
ENV POLYQUEUE_ADDITIONAL_PORTS=4566,4576,9325
ENV POLYQUEUE_INIT_SCRIPTS_DIRECTORY=/etc/floci/init,/etc/localstack/init
# Open only with TLS, when the health check cannot use the main port
ENV POLYQUEUE_TLS_HEALTH_PORT=9323
VOLUME /var/lib/polyqueue
EXPOSE 9324 9325 4566
STOPSIGNAL SIGTERM
# Uses only the shell, which starts in milliseconds. The start period leaves time for init scripts and slow
# machines. An elasticmq.conf can move the main port
HEALTHCHECK --interval=5s --timeout=30s --start-period=15m --retries=6 CMD ["bash", "-c", \
  "ready() { exec 3<>/dev/tcp/127.0.0.1/$1 && printf 'GET /actuator/health/readiness HTTP/1.0\\r\\n\\r\\n' >&3 && read -r status <&3 && [[ $status == *' 200'* ]]; }; ready ${MANAGEMENT_SERVER_PORT:-${SERVER_PORT:-${POLYQUEUE_PORT:-9324}}} || ready ${POLYQUEUE_ADDITIONAL_PORTS%%,*} || ready $POLYQUEUE_TLS_HEALTH_PORT"]
ENTRYPOINT ["/usr/local/bin/docker-entrypoint.sh"]

# The compose files name this target, because the classic builder runs every stage before the target, needed or not
FROM common AS default
# Last on the path, so that an image built on this one can install the programs
COPY --from=scripts /docker/not-installed /opt/polyqueue/not-installed/aws
RUN cd /opt/polyqueue/not-installed && ln -s aws awslocal && ln -s aws python3 && ln -s aws python
ENV PATH=$PATH:/opt/polyqueue/not-installed
USER 10001:10001

# A stage of its own, because Dependabot updates only what follows FROM
FROM docker.io/amazon/aws-cli:2.36.49 AS aws-cli-files

# Runs as root, as LocalStack's image does: init scripts install packages, and write to mounted directories
FROM common AS awscli
RUN apt-get update -q && apt-get install -y -q --no-install-recommends python3-boto3 python-is-python3 && rm -rf /var/lib/apt/lists/*
COPY --from=aws-cli-files /usr/local/aws-cli /usr/local/aws-cli
COPY --from=scripts /docker/awslocal /usr/local/bin/
COPY --from=scripts /docker/aws-config /root/.aws/config
RUN ln -s /usr/local/aws-cli/v2/current/bin/aws /usr/local/bin/ && aws --version
# LocalStack's. Root must not read its settings from a directory to which PostgreSQL's user can write
WORKDIR /opt/code/localstack
ENV AWS_PAGER="" AWS_EC2_METADATA_DISABLED=true

# The last stage is what a build without a target produces
FROM default
