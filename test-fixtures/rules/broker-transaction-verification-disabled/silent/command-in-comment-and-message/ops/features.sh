#!/usr/bin/env bash
set -euo pipefail

# kafka-features.sh --bootstrap-server "$BROKERS" downgrade --feature transaction.version=1
echo "To go back: kafka-features.sh downgrade --feature transaction.version=1"
