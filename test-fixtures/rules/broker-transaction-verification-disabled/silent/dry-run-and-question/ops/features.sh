#!/usr/bin/env bash
set -euo pipefail

kafka-features.sh --bootstrap-server "$BROKERS" downgrade --feature transaction.version=1 --dry-run
kafka-features.sh --bootstrap-server "$BROKERS" feature-dependencies --feature transaction.version=1
