# Polyqueue with its bundled PostgreSQL. Needs BuildKit, which Docker uses by default since version 23.
#   docker build -t polyqueue .
# To use a Maven mirror, add: --secret id=maven-settings,src=$HOME/.m2/settings.xml

# These stages run on the platform of the build machine, whatever that of the image. Goals are called one by one because
# "package" would also download everything that only tests need, which is many times the size.
FROM --platform=$BUILDPLATFORM maven:3-eclipse-temurin-25 AS classes
WORKDIR /build
COPY pom.xml ./
COPY .mvn .mvn
COPY db db
COPY openapi openapi
COPY src/main src/main
RUN --mount=type=cache,target=/root/.m2/repository,sharing=locked \
    --mount=type=secret,id=maven-settings,target=/root/.m2/settings.xml \
    mvn -q -B -P image antlr4:antlr4 resources:resources compiler:compile

# Includes the PostgreSQL for the image's processor. Fixed file dates keep a layer identical until its content changes.
FROM classes AS layers
ARG TARGETARCH
RUN --mount=type=cache,target=/root/.m2/repository,sharing=locked \
    --mount=type=secret,id=maven-settings,target=/root/.m2/settings.xml \
    mvn -q -B -P "image,postgres-linux-$TARGETARCH" jar:jar spring-boot:repackage \
    && java -Djarmode=tools -jar target/polyqueue.jar extract --layers --destination layers \
    && find layers -exec touch -d 2026-01-01T00:00:00Z {} +

# Java 25 needs a third less processor time per request than 17.
FROM eclipse-temurin:25-jre AS server
RUN groupadd --gid 10001 polyqueue && useradd --uid 10001 --gid polyqueue --home-dir /var/lib/polyqueue --create-home polyqueue
COPY --from=layers /build/layers/dependencies/ /opt/polyqueue/
COPY --from=layers /build/layers/snapshot-dependencies/ /opt/polyqueue/
COPY --from=layers /build/layers/application/ /opt/polyqueue/
WORKDIR /var/lib/polyqueue

# The training run for the JVM's AOT cache, which shortens every start. The image also keeps the PostgreSQL programs that
# this run unpacks. If it fails, as under some emulators, the image works all the same. The cache gets no machine code,
# because the image may run on another processor model.
FROM server AS training
RUN install -d -o polyqueue -g polyqueue /opt/training
USER 10001:10001
RUN java -XX:AOTCacheOutput=/opt/training/polyqueue.aot -XX:+UseSerialGC -Xmx1g -Dspring.context.exit=onRefresh \
        -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching \
        -jar /opt/polyqueue/polyqueue.jar --polyqueue.data-dir=/tmp/data \
    && mv /tmp/data/bin/postgres-* /opt/training \
    || echo 'The training run has failed, so the server will start more slowly'

FROM server
COPY --from=training --chown=0:0 /opt/training /opt/polyqueue
ARG VERSION=unreleased
ARG REVISION=unknown
ARG SOURCE=unknown
LABEL org.opencontainers.image.title="Polyqueue" \
      org.opencontainers.image.description="One durable queue server on PostgreSQL that speaks Amazon SQS, OCI Queue and Alibaba Cloud MNS" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION" \
      org.opencontainers.image.source="$SOURCE"
USER 10001:10001
ENV POLYQUEUE_DATA_DIR=/var/lib/polyqueue/data
# Where ElasticMQ's image has its configuration, so that its users can keep their mount
ENV POLYQUEUE_QUEUES=optional:/opt/elasticmq.conf
# Open only with TLS, when the health check cannot use the main port
ENV POLYQUEUE_TLS_HEALTH_PORT=9323
VOLUME /var/lib/polyqueue
EXPOSE 9324
STOPSIGNAL SIGTERM
# Uses only the shell, which starts in milliseconds
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s --retries=6 CMD ["bash", "-c", \
  "ready() { exec 3<>/dev/tcp/127.0.0.1/$1 && printf 'GET /actuator/health/readiness HTTP/1.0\\r\\n\\r\\n' >&3 && read -r status <&3 && [[ $status == *' 200'* ]]; }; ready ${MANAGEMENT_SERVER_PORT:-${SERVER_PORT:-${POLYQUEUE_PORT:-9324}}} || ready $POLYQUEUE_TLS_HEALTH_PORT"]
# UseCompressedOops is explicit because Java turns it off for very large heaps, such as half the memory of a large machine,
# and the AOT cache would then not fit
ENTRYPOINT ["java", "-XX:AOTCache=/opt/polyqueue/polyqueue.aot", "-Xlog:aot*=off", "-Xlog:cds*=off", \
  "-XX:+UseSerialGC", "-XX:MaxRAMPercentage=50", "-XX:+UseCompressedOops", "-XX:+ExitOnOutOfMemoryError", \
  "-jar", "/opt/polyqueue/polyqueue.jar"]
