# The operator's image: docker build -t countersign:0.13.0 .
# Pin the base by digest where builds have to be repeatable: --build-arg PYTHON=python:3.15-slim@sha256:…
ARG PYTHON=python:3.15-slim

FROM ${PYTHON} AS builder
WORKDIR /src
ENV PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_CACHE_DIR=1 PIP_ROOT_USER_ACTION=ignore
RUN python -m venv /opt/countersign
# Dependencies first: they change less often than the code. Wheels only, so no compiler is needed and
# no package runs code of its own here; --no-deps, so nothing comes in that the lock file does not name.
# With all extras, so that every setting and every value of the Helm chart works with this image.
COPY requirements-build.lock requirements-extras.lock ./
RUN /opt/countersign/bin/pip install --require-hashes --no-deps --only-binary=:all: \
      -r requirements-extras.lock
# The official client's classes for each API and kind would be half of the image. They are imported
# on first use, and Countersign uses none (operator/countersign/cluster/transport/https.py).
RUN find /opt/countersign -type f -path '*/kubernetes/*client/*' ! -name '__init__.*' \
      \( -path '*/api/*' -o -path '*/models/*' \) -delete
# The build backend stays out of the image.
RUN pip install --require-hashes --no-deps --only-binary=:all: -r requirements-build.lock
COPY pyproject.toml LICENSE ./
COPY operator/ operator/
RUN pip wheel --no-build-isolation --no-deps --wheel-dir /dist . \
 && /opt/countersign/bin/pip install --no-deps /dist/*.whl \
 && /opt/countersign/bin/pip uninstall --yes pip

FROM ${PYTHON}
LABEL org.opencontainers.image.title="countersign" \
      org.opencontainers.image.description="A Kubernetes operator for actions that require human approval" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="0.13.0"
COPY --from=builder /opt/countersign /opt/countersign
# The root file system is read-only in the cluster; bytecode was compiled when the packages were
# installed. Temporary files (a kubeconfig's certificates, SQLite's sort files) go to /dev/shm,
# which every container can write to.
# Unbuffered: the last log line before a crash is the one that matters.
ENV PATH=/opt/countersign/bin:$PATH PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 TMPDIR=/dev/shm
# A numeric user, so that the kubelet can see that it is not root (runAsNonRoot).
USER 65532:65532
EXPOSE 8080
ENTRYPOINT ["countersign"]
CMD ["run"]
