#!/usr/bin/env bash
set -euo pipefail

./ledgerctl upgrade --feature transaction.version=1
kafka-features.sh --bootstrap-server "$BROKERS" upgrade --feature group.version=1
