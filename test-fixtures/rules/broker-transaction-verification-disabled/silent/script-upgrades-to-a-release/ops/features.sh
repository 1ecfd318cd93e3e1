#!/bin/sh
kafka-features.sh --bootstrap-server ledger:9092 upgrade --feature transaction.version=1
kafka-features.sh --bootstrap-server ledger:9092 upgrade --release-version 4.0
