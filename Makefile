# Everything that is more than one line lives in local/; `make help` lists what there is.
STACK ?= aio
CLUSTER ?= local
NODES ?=
CLUSTER_DOMAIN ?=
LEVELS ?=
export TESTS ?=
export SCENARIO ?=
export MINUTES ?=
export PART ?=
export ONLY ?=
export VERBOSE ?=
local := node --import tsx local/main.ts
# Node.js reads it when it starts; local/authorities.ts writes it.
export NODE_EXTRA_CA_CERTS := $(or $(wildcard $(CURDIR)/.genestack/authorities.crt),$(NODE_EXTRA_CA_CERTS))

.PHONY: help up down destroy distclean status shell tools charts test test-periodic test-all lint test-unit test-golden test-clusters test-drills test-ha tempest load bench golden schema reference check

help: ## list the targets
	@grep -E '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):.*## /\1\t/' | expand -t 14

up: node_modules/.ready ## start the local cluster and run pulumi up on it; STACK=aio, NODES=1 (3 for base), CLUSTER=local|current, CLUSTER_DOMAIN=cluster.local, VERBOSE=1
	@$(local) up --stack $(STACK) --cluster $(CLUSTER) $(if $(NODES),--nodes $(NODES)) $(if $(CLUSTER_DOMAIN),--cluster-domain="$(CLUSTER_DOMAIN)")

down: node_modules/.ready ## stop the local cluster: removes its processes, mounts, interfaces and rules, and keeps its data
	@$(local) down

destroy: node_modules/.ready ## stop the local cluster and delete its data
	@$(local) destroy

distclean: node_modules/.ready ## destroy, and delete the caches: binaries, images, packages
	@$(local) distclean
	@rm -rf node_modules charts/vendor

status: node_modules/.ready ## show processes, nodes, pods, endpoints
	@$(local) status

shell: node_modules/.ready ## a shell with pulumi, kubectl, helm and openstack on PATH
	@test -f .genestack/env || { echo "no cluster is running; fix: make up" >&2; exit 1; }
	@. ./.genestack/env && exec $${SHELL:-/bin/sh}

tools: node_modules/.ready ## build the tools (pulumi, kubectl, helm) without starting a cluster
	@$(local) tools

charts: node_modules/.ready ## put the operators' charts into charts/vendor
	@$(local) charts

test: node_modules/.ready ## linters, unit tests, goldens, and a cloud with an instance, a backup and a restore; or SCENARIO=use, LEVELS="unit golden", TESTS=<file or pattern>
	@$(local) test $(LEVELS)

test-periodic: node_modules/.ready ## up to two hours of the tests that are in no scenario, failed and oldest first; or PART=2/20
	@$(local) test-periodic

test-all: node_modules/.ready ## every test that has not passed on this commit, failed and oldest first; PART=2/16 runs one part, MINUTES=60 starts none later
	@$(local) test-all

lint: node_modules/.ready ## types, formatting, and linters on files added since commit 8a40adf
	@$(local) test lint

test-unit: node_modules/.ready ## the tests that need no tools and no cluster
	@$(local) test unit

test-golden: node_modules/.ready ## both stacks, rendered with no cluster, against test/golden
	@$(local) test golden

test-clusters: node_modules/.ready ## the tests that start clusters of their own: production-like ones, Ceph, the tutorial
	@$(local) test clusters

test-drills: node_modules/.ready ## long tests of kills, restores, upgrades and optional services; many hours
	@$(local) test drills

test-ha: node_modules/.ready ## base on three nodes that fail: lost, drained and restarted pods and nodes
	@$(local) test ha

tempest: node_modules/.ready ## Tempest's smoke and API tests on the running cloud; TESTS="smoke image", or a regular expression
	@$(local) tempest "$$TESTS"

# Under a name of its own: SECONDS is the shell's clock in bash.
load: export LOAD_SECONDS = $(SECONDS)
load: node_modules/.ready ## many clients at once on the running cloud; CLIENTS=30, SECONDS=20, SERVICES="neutron nova", RECORDS=2000
	@$(local) load --stack $(STACK) --clients="$$CLIENTS" --seconds="$$LOAD_SECONDS" --services="$$SERVICES" --records="$$RECORDS"

bench: node_modules/.ready ## measure times, disk and memory; ONLY="start updates" for parts; STACK=base adds the failure tests; SERVICES=all or "octavia designate"
	@$(local) bench --stack $(STACK)

golden: node_modules/.ready ## regenerate test/golden, for review with git diff
	@GOLDEN=write TESTS=test/golden/stacks.test.ts $(local) test

schema: node_modules/.ready ## write charts/openstack-service/values.schema.json from the types
	@npm run --silent schema

reference: node_modules/.ready ## regenerate what follows from the definitions and the CLI: docs/reference, Pulumi.yaml, the JSON Schema, releases/services.json
	@node --import tsx local/reference/main.ts

check: node_modules/.ready ## types and formatting
	@npx tsc --noEmit && npx prettier --check --log-level warn .

node_modules/.ready: package.json package-lock.json
	@command -v node >/dev/null && [ "$$(node -p 'process.versions.node.split(".")[0]')" -ge 20 ] || \
	  { echo "Node.js 20 or newer is needed; fix: install it from https://nodejs.org" >&2; exit 1; }
	@npm ci --silent && touch $@
