# syntax=docker/dockerfile:1
# An image of one member. See docs/operators/deployment.md, "In a container".
#
#   docker build -f deploy/Dockerfile -t seaworthy .
#
# Not Alpine and not distroless: the library of LevelDB needs glibc and libstdc++.

FROM eclipse-temurin:25-jdk-noble AS build
WORKDIR /src
COPY . .
RUN ./mvnw -q -B -Dquick -Dnotices.phase=prepare-package package -pl cli -am \
    && mkdir -p /opt/seaworthy/lib \
    && cp cli/target/lib/*.jar /opt/seaworthy/lib/ \
    && find cli/target -maxdepth 1 -name 'seaworthy-cli-*.jar' -exec cp {} /opt/seaworthy/lib/ \; \
    && cp -r build/licenses /opt/seaworthy/ \
    && cp cli/target/licenses/THIRD-PARTY.txt storage/src/main/resources/META-INF/LICENSE-native.txt /opt/seaworthy/licenses/ \
    && cp seaworthy LICENSE /opt/seaworthy/ \
    && chmod -R a+rX /opt/seaworthy

FROM eclipse-temurin:25-jre-noble
# For the health check.
RUN apt-get update \
    && apt-get install -y --no-install-recommends curl \
    && rm -rf /var/lib/apt/lists/*
# A number, so that whoever runs the image can see that it is not root.
RUN groupadd --system --gid 10001 seaworthy \
    && useradd --system --uid 10001 --gid 10001 --home-dir /var/lib/seaworthy --shell /usr/sbin/nologin seaworthy \
    && install -d -o seaworthy -g seaworthy -m 0700 /var/lib/seaworthy
COPY --from=build /opt/seaworthy /opt/seaworthy
# The cache that shortens every start; the user below may not write it.
RUN SEAWORTHY_CLASS_CACHE=wait /opt/seaworthy/seaworthy --version
USER 10001:10001
WORKDIR /var/lib/seaworthy
VOLUME /var/lib/seaworthy
# Every setting of the user overrides these defaults. In a small container, the launcher makes the heap smaller.
ENV SEAWORTHY_NODE_DEFAULT_HEALTH_PORT=9379 \
    SEAWORTHY_NODE_DEFAULT_METRICS_PLAINTEXT=true \
    SEAWORTHY_JAVA_OPTS="-XX:MaxRAMPercentage=70"
EXPOSE 2379 2380
STOPSIGNAL SIGTERM
# Ready, not merely alive: it has a leader, its disk works, and a linearizable read goes through.
HEALTHCHECK --interval=10s --timeout=4s --start-period=60s --retries=3 \
    CMD ["curl", "-fsS", "--max-time", "3", "http://127.0.0.1:9379/readyz"]
ENTRYPOINT ["/opt/seaworthy/seaworthy"]
CMD ["node", "--config", "/var/lib/seaworthy/node.properties"]
