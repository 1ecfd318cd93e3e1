#!/usr/bin/env bash
set -euo pipefail

# eoslint:ignore[broker-transaction-verification-disabled] until all brokers run 4.1
kafka-features.sh --bootstrap-server "$BROKERS" \
  downgrade --feature transaction.version=1
