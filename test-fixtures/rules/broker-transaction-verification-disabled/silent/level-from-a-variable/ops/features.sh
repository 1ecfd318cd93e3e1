#!/usr/bin/env bash
set -euo pipefail

kafka-features.sh --bootstrap-server "$BROKERS" downgrade --feature transaction.version="$LEVEL"
