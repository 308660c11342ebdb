# The image of VertiKV. From the root of the repository:  docker build -f deploy/Dockerfile -t vertikv .

FROM maven:3.10-eclipse-temurin-25 AS archive
WORKDIR /source
COPY . .
# For `vertikv version`, because .git is not copied: --build-arg COMMIT=$(tools/release/commit)
ARG COMMIT
RUN mvn -B -ntp "-Dvertikv.commit=$COMMIT" -DskipTests -Dspotless.check.skip package

FROM debian:12-slim AS root-folder
RUN apt-get update && apt-get install --yes --no-install-recommends busybox-static libstdc++6
COPY deploy/image-root.sh /
COPY --from=archive /source/tools/target/vertikv-*.tar.gz /vertikv.tar.gz
RUN sh /image-root.sh /vertikv.tar.gz /image

# `vertikv trial kubernetes` runs the same script, and starts its pods as this stage says. Keep each instruction on one line.
FROM scratch
COPY --from=root-folder /image /
ENV PATH=/opt/vertikv/bin:/opt/vertikv/runtime/bin:/bin
ENV VERTIKV_BIND=0.0.0.0
ENV VERTIKV_DATA=/var/lib/vertikv/data
USER 10001:10001
WORKDIR /var/lib/vertikv
VOLUME /var/lib/vertikv
EXPOSE 6379 9379 11379 16379 17379 18379
ENTRYPOINT ["vertikv"]
CMD ["start"]
