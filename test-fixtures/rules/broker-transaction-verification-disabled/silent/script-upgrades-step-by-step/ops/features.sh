#!/usr/bin/env bash
set -euo pipefail

kafka-features.sh --bootstrap-server "$BROKERS" upgrade --feature transaction.version=1
kafka-features.sh --bootstrap-server "$BROKERS" upgrade --feature transaction.version=2
