#!/usr/bin/env bash
set -euo pipefail

# expect: broker-transaction-verification-disabled
"$KAFKA_HOME/bin/kafka-storage.sh" format \
  --cluster-id "$CLUSTER_ID" \
  --config /etc/kafka/server.properties \
  --feature "transaction.version=1"
