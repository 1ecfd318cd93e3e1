#!/bin/sh
cat <<EOF
To go back:
  kafka-features.sh --bootstrap-server ledger:9092 downgrade --feature transaction.version=1
EOF
log "undo: kafka-features.sh --bootstrap-server ledger:9092 downgrade --feature transaction.version=1"
echo "cd /opt/kafka; kafka-features.sh --bootstrap-server ledger:9092 downgrade --feature transaction.version=1"
