# The build context is the unpacked archive. See docs/operate/install.md, also for how far this file is tested.
#   docker build -f node/deploy/docker/Dockerfile -t localhost/starling:dev .

# A JRE is not enough: the storage engine needs the module jdk.compiler.
FROM eclipse-temurin:25-jdk-noble

# For the health check.
RUN apt-get update \
 && apt-get install -y --no-install-recommends curl \
 && rm -rf /var/lib/apt/lists/*
RUN install -d -o 10001 -g 10001 /data

COPY LICENSE /opt/starling/LICENSE
COPY licenses /opt/starling/licenses
COPY bin /opt/starling/bin
COPY lib /opt/starling/lib

ENV PATH=/opt/starling/bin:$PATH
# The cache fits only this JDK and jar, and a container cannot write it. Without it, nodes only start more slowly.
RUN starling create-cache || true

ENV STARLING_BIND=0.0.0.0
# A subdirectory, because the root of a volume may contain lost+found.
ENV STARLING_DATA=/data/node

USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 6379 7379 7946 9379

HEALTHCHECK --interval=5s --timeout=3s --start-period=2m \
  CMD ["curl", "--fail-with-body", "--silent", "--noproxy", "*", "http://127.0.0.1:9379/readyz"]
ENTRYPOINT ["/opt/starling/bin/starling"]
CMD ["node"]
