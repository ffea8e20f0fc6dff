# The targets that you and CI run. Requires Python >= 3.15 and make; the rest goes into this folder
# (.tools, .venv) and the user's cache.
PYTHON ?= python3
UV_VERSION := 0.14.1
KIND_VERSION := 0.33.0
ACTIONLINT_VERSION := 1.7.12
COSIGN_VERSION := 3.1.7
KREW_VERSION := 0.4.3
PIP_AUDIT_VERSION := 2.10.1
MERMAID_VERSION := 12.4.0
SPHINX := --from=sphinx==9.2.0 --with=myst-parser==5.3.0 --with=furo==2025.12.19
# `make release-files` checks that the locked libraries of a plain installation have wheels for these.
WITHOUT_COMPILER := $(foreach cpu,x86_64 aarch64,$(cpu)-unknown-linux-musl $(cpu)-apple-darwin)
# Where a release is published.
REPOSITORY ?= https://github.com/OWNER/countersign
REGISTRY ?= ghcr.io/OWNER
UV := .tools/bin/uv
RUN := .venv/bin
SYNCED := .venv/.synced
NPM := .tools/npm/.synced
# One more worker than a small machine has cores, because the tests often wait for the cluster.
WORKERS ?= 3
# `make test` tries a twentieth of the generated examples. CI sets "third"; "thorough" tries all.
EXAMPLES ?= brief
IN_PARALLEL = -n $(WORKERS) --dist loadfile --no-loadscope-reorder
IN_PARTS = EXAMPLES=$(EXAMPLES) $(RUN)/python -m tests.support.core_run
# The unit tests run in two parts of about the same length, by the first letter of a folder or file.
unit_part = "$(wildcard tests/unit/[$(1)]*/ tests/unit/test_[$(1)]*.py)"
UNIT_PARTS = $(call unit_part,a-kp-z) $(call unit_part,l-o)
# The files in folder $(2) that have tests with the mark $(1).
marked = $(sort $(shell grep -rl --include='test_*.py' 'mark\.$(1)' $(2)))
.DEFAULT_GOAL := help
# Use the system's certificates, as every other program here does.
export UV_SYSTEM_CERTS := 1
# Download the official control plane if that is possible, instead of building it.
export COUNTERSIGN_DOWNLOAD ?= 1
# Without bytecode, each start of the operator would compile everything anew: seconds of CPU time.
unexport PYTHONDONTWRITEBYTECODE

help: ## Show this help
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | awk -F ':.*## ' '{printf "  make %-17s %s\n", $$1, $$2}'

demo: $(SYNCED) ## Run the demo on a temporary control plane (FULL=1 has all chapters; KEEP=1; LOCALE=zh-TW)
	@$(RUN)/python -m devcluster.demo $(if $(FULL),--full) $(if $(KEEP),--keep) $(if $(LOCALE),--locale=$(LOCALE))

test: $(SYNCED) ## Run the fast unit tests, and the core tests on a real control plane
	@assets=$$($(RUN)/python -m devcluster obtain) && \
	  KUBEBUILDER_ASSETS=$$assets $(IN_PARTS) "$(call marked,core,tests/e2e)" $(UNIT_PARTS)

test-unit: $(SYNCED) ## Run only the fast unit tests
	@$(IN_PARTS) $(UNIT_PARTS)

test-unit-slow: $(SYNCED) ## Run the other unit tests (EXAMPLES=thorough tries all generated examples)
	@$(RUN)/pytest -n 2 --dist loadfile -m slow --hypothesis-profile $(EXAMPLES) \
	  $(call marked,slow,tests/unit)

test-rest: $(SYNCED) ## Run the integration and end-to-end tests that `make test` leaves out
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest $(IN_PARALLEL) -m "not core" tests/integration tests/e2e

test-full: $(SYNCED) ## Run all unit, integration and end-to-end tests
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest $(IN_PARALLEL)

test-chaos: $(SYNCED) ## Test failures of the operator, API server, network and database
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest tests/chaos -n 2 --dist loadfile

test-twin: $(SYNCED) ## Test random repairs, rollbacks, holds and weeks against twins (SEED=1 COUNT=40)
	@$(RUN)/python -m devcluster build
	@$(RUN)/python -m devcluster build helm
	@$(RUN)/pytest tests/twin

test-oldest: export COUNTERSIGN_KUBERNETES := 1.31
test-oldest: $(SYNCED) ## Run the main tests on the oldest supported Kubernetes (apt install chromium)
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest tests/e2e -m oldest -n 2 --dist loadfile; status=$$?; \
	  $(RUN)/pytest tests/browser -m oldest && exit $$status

test-stored: $(SYNCED) ## Test the stored data of all releases, and an upgrade from the latest one
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest tests/compat

test-argocd: $(SYNCED) ## Test with a real Argo CD (built on first use)
	@$(RUN)/python -m devcluster build
	@$(RUN)/python -m devcluster build argocd
	@$(RUN)/python -m devcluster build helm
	@$(RUN)/pytest tests/argocd

test-delivery: $(SYNCED) ## Test with the controllers of Argo Rollouts and Flux (built on first use)
	@$(RUN)/python -m devcluster build
	@$(RUN)/python -m devcluster build argo-rollouts
	@$(RUN)/python -m devcluster build flux
	@$(RUN)/pytest tests/delivery

test-alerts: $(SYNCED) ## Test with a real Alertmanager (built on first use)
	@$(RUN)/python -m devcluster build
	@$(RUN)/python -m devcluster build alertmanager
	@$(RUN)/pytest tests/alertmanager

test-chart: $(SYNCED) ## Test the Helm chart and the metrics (Helm, Prometheus and yq are installed on first use)
	@$(RUN)/python -m devcluster build
	@$(RUN)/python -m devcluster build helm
	@$(RUN)/python -m devcluster build prometheus
	@$(RUN)/python -m devcluster build yq
	@$(RUN)/pytest tests/chart

test-browser: $(SYNCED) $(NPM) ## Test the web UI in Chromium (apt install chromium) and the MCP tools in the MCP Inspector (requires Node.js 26)
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest tests/browser

test-kind: export COUNTERSIGN_CLUSTER ?= kind
test-kind: $(SYNCED) ## Test the main workflow on a new kind cluster (requires Docker; COUNTERSIGN_CLUSTER=current uses yours)
	@test $$COUNTERSIGN_CLUSTER != kind || GOBIN=$(CURDIR)/$(RUN) $(RUN)/go install sigs.k8s.io/kind@v$(KIND_VERSION)
	@$(RUN)/pytest tests/e2e/test_main_job.py tests/e2e/test_execution.py tests/e2e/plugin/test_plugin.py

test-node: $(SYNCED) ## Test the chart and workloads as real containers, on kind or confined nodes (CONTRIBUTING.md)
	@! docker info > /dev/null 2>&1 || GOBIN=$(CURDIR)/$(RUN) $(RUN)/go install sigs.k8s.io/kind@v$(KIND_VERSION)
	@$(RUN)/python -m tests.node.cluster $(ARGS)

test-image: $(SYNCED) ## Test the container image and upgrades from the first and latest release (apt install podman mmdebstrap)
	@$(RUN)/python -m devcluster build
	@$(RUN)/pytest tests/image --timeout 900  # The first time, the images are built.

image: $(SYNCED) ## Build the container image on Debian, with a copy of your Python (apt install podman mmdebstrap)
	@$(RUN)/python -m tests.support.services.images

site: $(UV) ## Build the documentation site in dist/site; fails on broken links (requires Node.js 26)
	@rm -rf dist/site
	@$(UV) tool run $(SPHINX) sphinx-build --quiet --fail-on-warning --keep-going -b html -c docs . dist/site
	@cp -r docs/images dist/site/docs/  # Sphinx does not copy the images of raw HTML.
	@npm install --silent --no-save --ignore-scripts --prefix .tools/mermaid @mermaid-js/tiny@$(MERMAID_VERSION)
	@cp .tools/mermaid/node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js dist/site/_static/
	@cp .tools/mermaid/node_modules/@mermaid-js/tiny/LICENSE dist/site/_static/mermaid.LICENSE
	@cp dist/site/README.html dist/site/index.html

release-files: $(SYNCED) ## Build the wheel, chart, krew plugin and release notes in dist/
	@rm -rf dist
	@$(RUN)/hatchling build --directory dist
	@for platform in $(WITHOUT_COMPILER); do \
	  $(UV) pip compile -q --only-binary=:all: --python-platform=$$platform -c requirements.lock pyproject.toml > /dev/null || exit; \
	done
	@$(RUN)/python -m hack.release $(REPOSITORY) $(REGISTRY) $(if $(TAG),--tag=$(TAG))
	@$(RUN)/go run sigs.k8s.io/krew/cmd/validate-krew-manifest@v$(KREW_VERSION) -skip-install -manifest=dist/countersign.yaml
	@$$($(RUN)/python -m devcluster build helm)/helm package dist/chart --destination dist

release: release-files ## Publish the release files and the signed image, with SBOM and provenance (used by the release workflow)
	docker buildx create --use
	docker buildx build --push --platform=linux/amd64,linux/arm64 --sbom=true --provenance=mode=max \
	  --metadata-file=dist/image.json --tag=$(REGISTRY)/countersign:$(TAG:v%=%) .
	$(RUN)/go run github.com/sigstore/cosign/v3/cmd/cosign@v$(COSIGN_VERSION) sign --yes \
	  $(REGISTRY)/countersign@$$(jq --raw-output '."containerimage.digest"' dist/image.json)
	$$($(RUN)/python -m devcluster build helm)/helm push dist/countersign-*.tgz oci://$(REGISTRY)/charts
	gh release create $(TAG) --notes-file=dist/notes.md dist/*.whl dist/*gz dist/countersign.yaml

lint: $(SYNCED) ## Run ruff, mypy and import-linter, and check generated files, imports and reads of the status
	@status=0; \
	  for check in "ruff check ." "ruff format --check ." mypy lint-imports \
	      "python -m hack.check_test_imports" "python -m hack.check_progress_reads" \
	      "python -m hack.generate --check"; do \
	    $(RUN)/$$check || status=1; \
	  done; exit $$status

lint-workflows: $(SYNCED) ## Run actionlint (built on first use)
	@$(RUN)/go run github.com/rhysd/actionlint/cmd/actionlint@v$(ACTIONLINT_VERSION)

audit: $(UV) ## Check the locked Python packages for known vulnerabilities (requires internet access)
	@$(UV) tool run pip-audit==$(PIP_AUDIT_VERSION) --strict --disable-pip --require-hashes \
	  $(addprefix --requirement=,$(wildcard requirements*.lock)) $(ARGS)

bench: $(SYNCED) ## Measure approvals, compared with a bare client and a plain Kopf operator (ARGS="--release 0.3.0")
	@$(RUN)/python -m benchmarks.approval $(ARGS)

bench-incidents: $(SYNCED) ## Repair incidents on real nodes, judged by traffic (ARGS="--kinds shop")
	@! docker info > /dev/null 2>&1 || GOBIN=$(CURDIR)/$(RUN) $(RUN)/go install sigs.k8s.io/kind@v$(KIND_VERSION)
	@$(RUN)/python -m benchmarks.incidents $(ARGS)

bench-scale: $(SYNCED) ## Measure CPU time, bytes and memory with 200 and 2,000 pods, beside kubectl (ARGS="--size 1")
	@$(RUN)/python -m benchmarks.scale $(ARGS)

bench-interfaces: $(SYNCED) ## Measure the plugin, the web UI and the MCP tools with 300 and 3,000 requests, beside kubectl
	@$(RUN)/python -m benchmarks.interfaces $(ARGS)

bench-search: $(SYNCED) ## Measure quality and speed of the knowledge base's search in each store
	@$(RUN)/python -m benchmarks.search

cluster: $(SYNCED) ## Open a shell with a temporary control plane and a running operator
	@$(RUN)/python -m devcluster.demo --shell

generate: $(SYNCED) ## Generate the CRDs, roles and reference documentation
	@$(RUN)/python -m hack.generate

format: $(SYNCED) ## Format the code
	@$(RUN)/ruff check --fix .
	@$(RUN)/ruff format .

lock: $(UV) ## Resolve all dependencies again
	$(UV) pip compile -q --universal --generate-hashes --python-version 3.15 --no-header \
	  --group dev --all-extras pyproject.toml -o requirements.lock $(ARGS)
	$(UV) pip compile -q --universal --generate-hashes --python-version 3.15 --no-header \
	  -c requirements.lock --all-extras pyproject.toml -o requirements-extras.lock
	$(UV) pip compile -q --universal --generate-hashes --python-version 3.15 --no-header \
	  -c requirements.lock --group build -o requirements-build.lock

clean: ## Remove the files that make created in this directory
	rm -rf .tools .venv .mypy_cache .ruff_cache .pytest_cache .import_linter_cache .hypothesis

$(UV):
	@$(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 15))' \
	  || { echo "Python 3.15 or newer is needed: make PYTHON=/path/to/python3.15"; exit 1; }
	@echo "Setting up: a few tools and libraries, into this folder (once, about a minute)"
	@$(PYTHON) -m venv .tools
	@.tools/bin/pip install -q --disable-pip-version-check uv==$(UV_VERSION)

$(SYNCED): pyproject.toml requirements.lock | $(UV)
	@test -x $(RUN)/python || $(UV) venv -q --python $(PYTHON) .venv
	@$(UV) pip sync -q --require-hashes requirements.lock
	@$(UV) pip install -q --no-deps --no-build-isolation -e .
	@touch $@

# The packages of the browser tests.
$(NPM): tests/browser/package.json tests/browser/package-lock.json
	@mkdir -p $(@D) && cp $^ $(@D)
	@npm ci --prefix $(@D) --engine-strict --loglevel=error --ignore-scripts --no-audit --no-fund
	@touch $@

.PHONY: help demo test test-rest test-full test-stored test-unit test-unit-slow test-chaos test-twin test-oldest test-argocd test-delivery test-alerts test-chart test-browser test-kind test-node test-image image site release-files release lint lint-workflows audit bench bench-incidents bench-scale bench-interfaces bench-search cluster generate format lock clean
